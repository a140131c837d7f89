package io.paddock.server.admin.history;

import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Pauses a history search after each chunk of a file, for as long as the chunk took to process. The search then uses at most half of a core
 * and half of the disk's time, and slows down when clients need either. Owned by the search thread.
 */
final class SearchThrottle implements LongConsumer {

    /** Caps the sleep, so that a pause of the process is not followed by an equally long sleep. */
    private static final long SLEEP_NANOS_MAX = 100_000_000;

    private final Future<?> result;
    private long resumedNanos = System.nanoTime();

    /** The search stops when the result is cancelled. */
    SearchThrottle(Future<?> result) {
        this.result = result;
    }

    @Override
    public void accept(long bytes) {
        if (result.isDone()) {
            throw new CancellationException();
        }
        LockSupport.parkNanos(Math.min(SLEEP_NANOS_MAX, System.nanoTime() - resumedNanos));
        resumedNanos = System.nanoTime();
    }
}
