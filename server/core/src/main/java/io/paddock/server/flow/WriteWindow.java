package io.paddock.server.flow;

/**
 * Limits the bytes that one connection may have in flight. All writes of an ensemble pass through one queue, so these bytes delay the
 * writes of other clients.
 *
 * <p>A fixed window would either cause a long queue on a slow disk, or be too small to saturate a high-latency network. So the window
 * follows the latency of the connection's writes, as delay-based congestion control does: it grows while the latency is below a target, and
 * shrinks while it is above. Until another session has written, the window only grows, because a long queue then delays nobody and gives
 * larger batches.
 *
 * <p>Owned by the event loop.
 */
final class WriteWindow {

    /** The minimum window. It is enough for two writes of 1 MB, or a few thousand small writes. */
    static final long BYTES_MIN = 1 << 20;

    /** The target latency is this time plus 125 % of the lowest latency seen. A queue of this length keeps the disk and the network busy. */
    private static final long QUEUE_NANOS = 5_000_000;

    private long bytes = BYTES_MIN;
    private long fastestNanos = Long.MAX_VALUE;
    private long lastZxid;
    private boolean hasOtherWriters;

    long bytes() {
        return bytes;
    }

    /** @param inFlightBytes includes this write */
    void onAnswered(long writeBytes, long inFlightBytes, long latencyNanos, long zxid) {
        hasOtherWriters |= lastZxid != 0 && zxid > lastZxid + 1;
        lastZxid = zxid;
        if (inFlightBytes < BYTES_MIN / 2) {
            return;
        }
        fastestNanos = Math.min(fastestNanos, latencyNanos);
        long targetNanos = fastestNanos + fastestNanos / 4 + QUEUE_NANOS;
        double error = hasOtherWriters
                ? (double) (targetNanos - latencyNanos) / (double) Math.max(targetNanos, latencyNanos)
                : 1;
        // A window that the client does not use must not grow.
        if (error < 0 || inFlightBytes >= bytes / 2) {
            bytes = Math.max(BYTES_MIN, bytes + (long) (error * (double) writeBytes));
        }
    }
}
