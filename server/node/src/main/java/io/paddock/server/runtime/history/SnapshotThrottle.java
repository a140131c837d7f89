package io.paddock.server.runtime.history;

import io.paddock.server.storage.io.WritePace;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Throttles the writing of one snapshot in favor of the transaction log. An fsync of the log waits for the snapshot
 * chunk that the disk is writing. So unless the snapshot is urgent, a chunk is about as much as the disk writes during
 * one fsync, and the thread pauses after each chunk to free the disk and the CPU.
 *
 * <p>Owned by the snapshot thread.
 */
final class SnapshotThrottle implements WritePace {
    static final int CHUNK_BYTES_MIN = 32 << 10;

    /**
     * The chunk size is {@link #CHUNK_BYTES_MIN} times the duration of the fastest fsync, divided by this value. So a slow disk gets larger
     * chunks and fewer fsyncs.
     */
    private static final long FSYNC_NANOS_PER_MIN_CHUNK = 125_000;

    private static final int URGENT_FACTOR = 32;
    private static final int PAUSE_FACTOR = 4;

    /** Caps a pause, so that the thread notices within this time that the snapshot has become urgent. */
    private static final long PAUSE_NANOS_MAX = 50_000_000;

    private final BooleanSupplier mayThrottle;
    private final LongConsumer pause;

    /** The duration of the fastest fsync; 0 before the first fsync. */
    private long fastestFsyncNanos;

    /**
     * Creates a throttle. It learns the disk's speed from the first fsyncs.
     *
     * @param mayThrottle returns true while the snapshot is not urgent and should be throttled
     * @param pause sleeps for the given number of nanoseconds
     */
    SnapshotThrottle(BooleanSupplier mayThrottle, LongConsumer pause) {
        this.mayThrottle = mayThrottle;
        this.pause = pause;
    }

    @Override
    public int pieceBytes() {
        long bytes = CHUNK_BYTES_MIN * Math.max(1, fastestFsyncNanos / FSYNC_NANOS_PER_MIN_CHUNK);
        boolean small = fastestFsyncNanos == 0 || mayThrottle.getAsBoolean();
        return (int) Math.min(PIECE_BYTES_MAX, small ? bytes : URGENT_FACTOR * bytes);
    }

    @Override
    public void onForced(long tookNanos) {
        fastestFsyncNanos = Math.max(1, fastestFsyncNanos == 0 ? tookNanos : Math.min(fastestFsyncNanos, tookNanos));
        if (mayThrottle.getAsBoolean()) {
            pause.accept(Math.min(PAUSE_NANOS_MAX, PAUSE_FACTOR * tookNanos));
        }
    }
}
