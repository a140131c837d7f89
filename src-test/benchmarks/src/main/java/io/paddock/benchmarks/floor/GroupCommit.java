package io.paddock.benchmarks.floor;

import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.log.TxnLogListener;
import io.paddock.server.storage.log.TxnLogOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Appends all queued writes to a log, with one fsync. The log is owned by the writer thread, which may be the event
 * loop.
 */
final class GroupCommit implements WriteSink {

    private static final long FILE_BYTES = 32 << 20;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Entry(byte[] writes, Runnable kept) {}

    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();
    private final TxnLog log;
    private final Executor writer;
    private final Executor loop;

    GroupCommit(Path folder, Executor writer, Executor loop) {
        this.log = new TxnLog(new FileDisk(), folder, 0, TxnLogOptions.DEFAULTS, TxnLogListener.NONE);
        this.writer = writer;
        this.loop = loop;
    }

    @Override
    public void keep(byte[] writes, Runnable kept) {
        waiting.add(new Entry(writes, kept));
        writer.execute(this::force);
    }

    private void force() {
        List<Runnable> kept = new ArrayList<>();
        for (Entry entry = waiting.poll(); entry != null; entry = waiting.poll()) {
            log.append(log.lastZxid() + 1, entry.writes);
            kept.add(entry.kept);
        }
        if (!kept.isEmpty()) {
            log.force();
            loop.execute(() -> kept.forEach(Runnable::run));
            if (log.bytesSinceRoll() > FILE_BYTES) {
                log.roll(); // As a server does for its snapshots.
            }
        }
    }
}
