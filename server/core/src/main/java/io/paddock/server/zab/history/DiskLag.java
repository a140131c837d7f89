package io.paddock.server.zab.history;

import io.paddock.server.zab.wire.Proposal;
import java.util.ArrayDeque;

/**
 * Tracks the transactions that the other servers have committed and that are not yet on this server's disk. All of them
 * wait on the heap (hazard H47). The lag does not grow while the quorum needs this server.
 *
 * <p>Owned by the replica thread.
 */
public final class DiskLag {

    /** Transactions are counted in runs of about 1/RUNS of the memory budget. A run counts until all of it is on disk. */
    private static final int RUNS = 64;

    /** The maximum size of a run, because a leader's writes may have to wait for a whole run. */
    private static final long RUN_BYTES_MAX = 128 << 10;

    private record Run(long lastZxid, long bytes) {}

    private final ArrayDeque<Run> runs = new ArrayDeque<>();
    private long roomBytes = Long.MAX_VALUE;
    private long bytes;

    /** The size of the transactions after the last complete run. */
    private long openBytes;

    private long lastZxid;
    private long addedBytes;

    void allow(long heapBytes) {
        roomBytes = heapBytes;
    }

    public long roomBytes() {
        return roomBytes;
    }

    /** Adds a transaction that is committed but not yet on disk. */
    void add(Proposal proposal) {
        long kept = TxnFootprint.encoded(proposal.bytes());
        addedBytes += kept;
        bytes += kept;
        openBytes += kept;
        lastZxid = proposal.zxid();
        if (openBytes >= Math.min(RUN_BYTES_MAX, roomBytes / RUNS)) {
            runs.add(new Run(lastZxid, openBytes));
            openBytes = 0;
        }
    }

    void onLogSynced(long zxid) {
        while (!runs.isEmpty() && runs.peek().lastZxid() <= zxid) {
            bytes -= runs.remove().bytes();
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
        return bytes > roomBytes / 2;
    }

    /** True if the lag exceeds the memory budget. A single transaction never causes this, however large it is. */
    public boolean isTooLong() {
        return bytes > roomBytes && runs.size() > 1;
    }

    @Override
    public String toString() {
        return "the disk of this server is behind the ensemble, and up to " + (bytes >> 20)
                + " MB of transactions are queued on the heap";
    }
}
