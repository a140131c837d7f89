package io.paddock.server.storage.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Runs disk work, such as an fsync, in the background while a thread reads or writes a large file. Each step covers a range that the thread
 * has already finished, so little work remains when the thread reaches the end of the file. One step runs at a time, on a
 * {@code paddock-disk} thread that exits after the step. A small file needs no step. No step runs after a failed step, because a second
 * fsync could report success for lost data (hazard H41).
 *
 * <p>Owned by the thread that reads or writes the file.
 */
public final class BackgroundFileWork implements AutoCloseable {

    static final int STRIDE_BYTES = 4 << 20;

    /** The work for one range of the file. */
    @FunctionalInterface
    public interface Step {
        void run(long from, long to) throws IOException;
    }

    private final Step step;
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);

    /** The file range of the most recently started step. */
    private long from;

    private long to;

    public BackgroundFileWork(Step step) {
        this.step = step;
    }

    /** Reports that the file before this position is ready for background work. Never blocks. */
    public void reached(long position) {
        if (position - to >= STRIDE_BYTES && isIdle()) {
            long start = to;
            from = start;
            to = position;
            running = CompletableFuture.runAsync(() -> run(start, position), BackgroundFileWork::inBackground);
        }
    }

    /** Returns the position up to which the steps have completed successfully. */
    public long done() {
        return isIdle() ? to : from;
    }

    /** Waits for the running step, and returns the position up to which the work is done. Rethrows the failure of any step. */
    public long await() throws IOException {
        try {
            running.join();
            return to;
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            } else if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            } else if (e.getCause() instanceof Error failure) {
                throw failure;
            }
            throw e;
        }
    }

    /** Waits for the running step, and ignores its failure. */
    @Override
    public void close() {
        running.exceptionally(failure -> null).join();
    }

    private boolean isIdle() {
        return running.isDone() && !running.isCompletedExceptionally();
    }

    private void run(long start, long end) {
        try {
            step.run(start, end);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "paddock-disk");
        thread.setDaemon(true);
        thread.start();
    }
}
