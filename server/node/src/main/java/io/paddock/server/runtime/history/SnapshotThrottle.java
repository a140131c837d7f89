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
    static final int PIECE_BYTES_MIN = 32 << 10;

    /** For each such time that a force takes, a piece has {@link #PIECE_BYTES_MIN}: a slow disk gets few forces. */
    private static final long PIECE_NANOS = 125_000;

    private static final int HURRY_FACTOR = 32;
    private static final int REST_FACTOR = 4;

    /** A hurry is noticed within this time. */
    private static final long REST_NANOS_MAX = 50_000_000;

    private final BooleanSupplier hasTime;
    private final LongConsumer rest;

    /** 0 before the first force. */
    private long quickestNanos;

    /**
     * A pace that knows nothing of the disk yet.
     *
     * @param hasTime whether to give way now
     * @param rest waits for so many nanoseconds
     */
    SnapshotThrottle(BooleanSupplier hasTime, LongConsumer rest) {
        this.hasTime = hasTime;
        this.rest = rest;
    }

    @Override
    public int pieceBytes() {
        long bytes = PIECE_BYTES_MIN * Math.max(1, quickestNanos / PIECE_NANOS);
        boolean small = quickestNanos == 0 || hasTime.getAsBoolean();
        return (int) Math.min(PIECE_BYTES_MAX, small ? bytes : HURRY_FACTOR * bytes);
    }

    @Override
    public void onForced(long tookNanos) {
        quickestNanos = Math.max(1, quickestNanos == 0 ? tookNanos : Math.min(quickestNanos, tookNanos));
        if (hasTime.getAsBoolean()) {
            rest.accept(Math.min(REST_NANOS_MAX, REST_FACTOR * tookNanos));
        }
    }
}
