package io.paddock.server.storage.space;

import io.paddock.server.space.LogLimit;
import io.paddock.server.storage.log.LogFormat;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the space on the log's file system between two measurements, so that a server accepts no transaction that it cannot write. A
 * transaction is <em>accepted</em> when it is queued for the log. All byte counts are totals since the start of the process.
 *
 * <p>Thread-safe. The replica thread accepts transactions, and the log thread logs them and measures.
 */
public final class LogBudget implements LogLimit {

    private final AtomicLong acceptedBytes = new AtomicLong();

    /** The bytes used for snapshots and preallocation. */
    private final AtomicLong otherBytes = new AtomicLong();

    private volatile long loggedBytes;

    /** The disk is full when the sum of {@link #acceptedBytes} and {@link #otherBytes} reaches this value. */
    private volatile long fullAtBytes = Long.MAX_VALUE;

    private volatile long waitAtBytes = Long.MAX_VALUE;
    /** The space that the last refused transaction needed, or 0. */
    private volatile long refusedBytes;

    /**
     * The space that must remain for logging deletes, or {@link Long#MAX_VALUE} unless the disk is nearly full. {@link #hasSlack} is true
     * while more than this remains.
     */
    private volatile long neededBytes = Long.MAX_VALUE;

    /** Call for every transaction that goes to the log, in any role. */
    public void onAccepted(int payloadBytes) {
        acceptedBytes.addAndGet(payloadBytes + LogFormat.FRAME_BYTES);
    }

    void onLogged(long totalBytes) {
        loggedBytes = totalBytes;
    }

    void onOtherWrite(long bytes) {
        otherBytes.addAndGet(bytes);
    }

    /** Returns the bytes written so far. Call before a measurement, so that a concurrent write is counted twice instead of not at all. */
    long usedBytes() {
        return loggedBytes + otherBytes.get();
    }

    void fullAt(long newFullAtBytes) {
        fullAtBytes = newFullAtBytes;
    }

    void waitAt(long newWaitAtBytes) {
        waitAtBytes = newWaitAtBytes;
    }

    void onMeasured(long freeBytes, DiskLimits limits) {
        boolean nearFloor = freeBytes < limits.floorBytes() + limits.marginBytes();
        neededBytes =
                nearFloor ? limits.floorBytes() - limits.marginBytes() / 2 + DiskSpace.RESTART_BYTES : Long.MAX_VALUE;
    }

    @Override
    public boolean hasSlack() {
        return remainingBytes() > neededBytes;
    }

    /** Returns the bytes that were accepted but not yet written. */
    public long queuedBytes() {
        return Math.max(0, acceptedBytes.get() - loggedBytes);
    }

    long remainingBytes() {
        return fullAtBytes - acceptedBytes.get() - otherBytes.get();
    }

    /** True if a transaction was refused since the last call, and still would not fit. */
    boolean takeExhausted() {
        long bytes = refusedBytes;
        refusedBytes = 0;
        return bytes > 0 && bytes > remainingBytes();
    }

    @Override
    public boolean fits(long payloadBytes) {
        long bytes = payloadBytes + LogFormat.FRAME_BYTES + DiskSpace.RESTART_BYTES;
        if (bytes <= remainingBytes()) {
            return true;
        }
        refusedBytes = bytes;
        return false;
    }

    @Override
    public boolean awaitsMeasurement() {
        return acceptedBytes.get() > waitAtBytes;
    }
}
