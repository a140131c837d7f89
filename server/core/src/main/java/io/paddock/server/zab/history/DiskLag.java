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

    /** Transactions are counted in runs of about this part of the room, and a run counts until all of it is written. */
    private static final int RUNS = 64;

    /** But no longer ones: a leader's writes may wait for a whole run. */
    private static final long RUN_BYTES_MAX = 128 << 10;

    private record Run(long lastZxid, long bytes) {}

    private final ArrayDeque<Run> runs = new ArrayDeque<>();
    private long roomBytes = Long.MAX_VALUE;
    private long bytes;

    /** Of those behind the last run. */
    private long openBytes;

    private long lastZxid;
    private long addedBytes;

    void allow(long heapBytes) {
        roomBytes = heapBytes;
    }

    public long roomBytes() {
        return roomBytes;
    }

    /** That one is committed, and not on disk. */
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

    /** Of all that it ever was behind. */
    public long writtenBytes() {
        return addedBytes - bytes;
    }

    /** A leader needs the other half for its links, and loses nothing by waiting. */
    public boolean holdsWritesBack() {
        return bytes > roomBytes / 2;
    }

    /** Not by one transaction, however long. */
    public boolean isTooLong() {
        return bytes > roomBytes && runs.size() > 1;
    }

    @Override
    public String toString() {
        return "the disk of this server is behind the ensemble, and up to " + (bytes >> 20)
                + " MB of transactions are queued on the heap";
    }
}
