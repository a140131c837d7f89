package io.paddock.server.zab.history;

import io.paddock.server.zab.wire.Proposal;
import java.util.ArrayDeque;

/**
 * Tracks the transactions that the other servers have committed and that are not yet on this server's disk. All of them are queued on the
 * heap (hazard H47). Their total size is the <em>lag</em>. The lag does not grow while the quorum needs this server, because nothing is
 * then committed without this server's disk.
 *
 * <p>Owned by the replica thread.
 */
public final class DiskLag {

    /**
     * Transactions are tracked in batches of about 1/BATCHES of the memory budget. A batch counts toward the lag until all of it is on
     * disk.
     */
    private static final int BATCHES = 64;

    /** The maximum size of a batch. It is limited, because a leader's writes may have to wait until a whole batch is on disk. */
    private static final long BATCH_BYTES_MAX = 128 << 10;

    private record Batch(long lastZxid, long bytes) {}

    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private long budgetBytes = Long.MAX_VALUE;
    private long bytes;

    /** The size of the transactions after the last complete batch. */
    private long openBytes;

    private long lastZxid;
    private long addedBytes;

    void allow(long heapBytes) {
        budgetBytes = heapBytes;
    }

    public long roomBytes() {
        return budgetBytes;
    }

    /** Adds a transaction that is committed but not yet on disk. */
    void add(Proposal proposal) {
        long txnBytes = TxnFootprint.encoded(proposal.bytes());
        addedBytes += txnBytes;
        bytes += txnBytes;
        openBytes += txnBytes;
        lastZxid = proposal.zxid();
        if (openBytes >= Math.min(BATCH_BYTES_MAX, budgetBytes / BATCHES)) {
            batches.add(new Batch(lastZxid, openBytes));
            openBytes = 0;
        }
    }

    void onLogSynced(long zxid) {
        while (!batches.isEmpty() && batches.peek().lastZxid() <= zxid) {
            bytes -= batches.remove().bytes();
        }
        if (lastZxid <= zxid) {
            bytes -= openBytes;
            openBytes = 0;
        }
    }

    /** Returns the total size of the tracked transactions that have reached the disk so far. */
    public long writtenBytes() {
        return addedBytes - bytes;
    }

    /** True if the lag exceeds half of the memory budget. A leader needs the other half for its connections, and can safely delay new writes. */
    public boolean holdsWritesBack() {
        return bytes > budgetBytes / 2;
    }

    /** True if the lag exceeds the memory budget. A single transaction never causes this, however large it is. */
    public boolean isTooLong() {
        return bytes > budgetBytes && batches.size() > 1;
    }

    @Override
    public String toString() {
        return "the disk of this server is behind the ensemble, and up to " + (bytes >> 20)
                + " MB of transactions are queued on the heap";
    }
}
