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
 * <p>Owned by who replays. The reader is this object's until it is closed.
 */
final class LogStretches implements AutoCloseable {
    /** So much is read by the caller. */
    private static final int SHORT_BYTES = 4 << 20;

    private static final int STRETCHES_AHEAD = 4;

    private final TxnLogReader reader;
    private final ArrayDeque<CompletableFuture<LogStretch>> ahead = new ArrayDeque<>();

    private long bytes;

    /** Null while the log may be a short one. */
    private ExecutorService thread;

    LogStretches(TxnLogReader reader) {
        this.reader = reader;
    }

    /**
     * Null at the end, behind which no call is to come. Throws what the reader throws, when all before it has been given.
     *
     * @param free is taken, to be filled
     */
    LogStretch next(LogStretch free) throws IOException {
        if (thread == null) {
            if (bytes < SHORT_BYTES) {
                if (!reader.nextStretch(free)) {
                    return null;
                }
                bytes += free.payloadBytes();
                return free;
            }
            thread = Executors.newSingleThreadExecutor(work -> new Thread(work, "paddock-replay"));
            ahead.add(CompletableFuture.supplyAsync(() -> filled(new LogStretch()), thread));
            while (ahead.size() < STRETCHES_AHEAD) {
                fillLater(new LogStretch());
            }
        }
        fillLater(free);
        return TrailingWork.outcome(ahead.remove());
    }

    /** Returns when nothing is read any more. */
    @Override
    public void close() {
        if (thread != null) {
            ahead.forEach(stretch -> stretch.exceptionally(failure -> null).join());
            thread.shutdown();
        }
    }

    /** Nothing is read behind the end, nor behind one that failed. */
    private void fillLater(LogStretch free) {
        ahead.add(ahead.getLast().thenApplyAsync(before -> before == null ? null : filled(free), thread));
    }

    private LogStretch filled(LogStretch free) {
        try {
            return reader.nextStretch(free) ? free : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
