package io.paddock.server.storage.log;

/**
 * Decides when the log is fsynced: when the batch is full, or when waiting for more transactions is not worthwhile (decision 0029).
 *
 * <p>Synchronous clients tend to split into two groups: while the writes of one group are being fsynced, the writes of the other group
 * queue up. Each write then waits for two fsyncs. To merge the groups on a slow disk, the log thread delays an fsync until the clients of
 * the previous batch have sent their next writes. It does so by waiting for as many new transactions as that batch had. A single client is
 * never delayed. If the clients' next writes do not arrive in time, the next batches skip the wait.
 *
 * <p>Deterministic: the caller passes the time, in monotonic nanoseconds. Owned by the log thread.
 */
public final class GroupCommit {

    /** The fsync time from which a disk counts as slow. A faster disk completes its fsync before the clients send their next writes. */
    static final long SLOW_FSYNC_NANOS = 1_000_000;

    /** The time per byte for a disk that writes 250 MB/s. Merging two batches does not save this part of an fsync. */
    private static final long TRANSFER_NANOS_PER_BYTE = 4;

    static final long WAIT_NANOS_MAX = 10_000_000;

    /** A wait of a third of an fsync pays off if half of the clients send their next write during it. */
    private static final int FSYNC_TO_WAIT_RATIO = 3;

    /** Each useless wait doubles the number of batches that skip the wait, up to this limit. */
    static final int BACKOFF_BATCHES_MAX = 64;

    /**
     * The batch limit on a fast disk. Larger batches would gain little, and the event loops and the replica thread would be idle while each
     * batch is written.
     */
    private static final long FAST_DISK_BATCH_BYTES = 1 << 20;

    /** Limits the batch on a slow disk, because the replica thread sees the disk's progress only when an fsync completes. */
    private static final long SLOW_DISK_BATCH_BYTES = 32 << 20;

    /** True once an fsync was fast. Until then, a slow fsync is attributed to latency rather than to the size of its batch. */
    private boolean sawFastFsync;

    private long lastFsyncNanos;
    private long lastOverheadNanos;
    private long lastFsyncEndNanos;
    private int lastBatchTxns;

    private int txns;
    private long bytes;

    /** The number of transactions in this batch that were submitted after the last fsync. */
    private int txnsSinceFsync;

    private long waitStartNanos;

    /** The longest time that this batch waits for more transactions; 0 if it does not wait. */
    private long waitNanos;

    private boolean waited;
    private int backoffBatches;
    private int backoffLeft;

    /** Adds transactions, which were all submitted at the same time, to the batch. */
    public void onAppended(int addedTxns, long addedBytes, long submittedNanos) {
        long sinceFsyncNanos = submittedNanos - lastFsyncEndNanos;
        if (sinceFsyncNanos >= 0) {
            txnsSinceFsync += addedTxns;
            if (txns == 0 && sinceFsyncNanos < lastFsyncNanos / 2) {
                waitStartNanos = submittedNanos; // The batch was empty, so the wait starts now.
            }
        }
        txns += addedTxns;
        bytes += addedBytes;
    }

    /** Returns the number of transactions in the batch. */
    public int txns() {
        return txns;
    }

    /** Returns whether the batch must be fsynced although more transactions are queued. A {@code txnsMax} of 0 means no limit. */
    public boolean isFull(int txnsMax) {
        return (txnsMax > 0 && txns >= txnsMax)
                || bytes >= (lastFsyncNanos < SLOW_FSYNC_NANOS ? FAST_DISK_BATCH_BYTES : SLOW_DISK_BATCH_BYTES);
    }

    /** Returns how much longer to wait for transactions when none is queued; 0 or less means fsync now. */
    public long nanosLeft(long nowNanos) {
        long left = txnsSinceFsync < lastBatchTxns ? waitStartNanos + waitNanos - nowNanos : 0;
        waited |= left > 0;
        return left;
    }

    /** Ends the batch and starts the next one. */
    public void onForced(long tookNanos, long nowNanos) {
        if (waited) {
            boolean paidOff = 2 * txnsSinceFsync >= lastBatchTxns;
            backoffBatches = paidOff ? 0 : Math.min(BACKOFF_BATCHES_MAX, Math.max(1, 2 * backoffBatches));
            backoffLeft = backoffBatches;
        } else if (backoffLeft > 0) {
            backoffLeft--;
        }
        sawFastFsync |= tookNanos < SLOW_FSYNC_NANOS;
        long overheadNanos = sawFastFsync ? tookNanos - bytes * TRANSFER_NANOS_PER_BYTE : tookNanos;
        // Treat the disk as slow only after two slow fsyncs in a row.
        boolean waits = Math.min(lastOverheadNanos, overheadNanos) >= SLOW_FSYNC_NANOS && backoffLeft == 0;
        long usualNanos = Math.min(lastFsyncNanos, tookNanos);
        waitNanos = waits ? Math.min(usualNanos / FSYNC_TO_WAIT_RATIO, WAIT_NANOS_MAX) : 0;
        waitStartNanos = nowNanos;
        lastFsyncNanos = tookNanos;
        lastOverheadNanos = overheadNanos;
        lastFsyncEndNanos = nowNanos;
        lastBatchTxns = txns;
        txns = 0;
        bytes = 0;
        txnsSinceFsync = 0;
        waited = false;
    }
}
