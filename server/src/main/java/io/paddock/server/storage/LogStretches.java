package io.paddock.server.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A log, a stretch at a time. In a long one a thread {@code paddock-replay} reads and checks a few stretches ahead. A short log sees no
 * thread.
 *
 * <p>Owned by who replays. Reader and tail are this object's until it is closed.
 */
final class LogStretches implements AutoCloseable {
    /** So many stretches are read by the caller. */
    static final int SHORT_STRETCHES = 32;

    private static final int STRETCHES_AHEAD = 4;

    private final TxnLogReader reader;
    private final LogTail tail;
    private final ArrayDeque<CompletableFuture<LogStretch>> ahead = new ArrayDeque<>();

    /** The one that the caller has. */
    private LogStretch lent = new LogStretch();

    private int stretches;

    /** Null while the log may be a short one. */
    private ExecutorService thread;

    LogStretches(TxnLogReader reader, LogTail tail) {
        this.reader = reader;
        this.tail = tail;
    }

    /** Valid until the next call, which is not to come behind the last one. Throws what the reader throws. */
    LogStretch next() throws IOException {
        if (thread == null) {
            if (stretches++ < SHORT_STRETCHES) {
                lent.fill(reader, tail);
                return lent;
            }
            thread = Executors.newSingleThreadExecutor(work -> new Thread(work, "paddock-replay"));
            ahead.add(CompletableFuture.supplyAsync(() -> filled(new LogStretch()), thread));
            while (ahead.size() < STRETCHES_AHEAD) {
                fillLater(new LogStretch());
            }
        }
        fillLater(lent);
        lent = TrailingWork.outcome(ahead.remove());
        return lent;
    }

    /** Returns when nothing is read any more. */
    @Override
    public void close() {
        if (thread != null) {
            ahead.forEach(stretch -> stretch.exceptionally(failure -> null).join());
            thread.shutdown();
        }
    }

    /** Nothing is read behind the last one, nor behind one that failed. */
    private void fillLater(LogStretch free) {
        ahead.add(ahead.getLast().thenApplyAsync(before -> before.isLast() ? before : filled(free), thread));
    }

    private LogStretch filled(LogStretch free) {
        try {
            free.fill(reader, tail);
            return free;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
