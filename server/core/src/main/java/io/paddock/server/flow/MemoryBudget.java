package io.paddock.server.flow;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Divides the server's memory into shares. A share is only a limit, which the component that uses it enforces. Nothing is allocated in
 * advance.
 *
 * <p>{@link #treeBytes} is the heap that remains when all reserved shares are full at the same time. The other shares are not reserved:
 * they use heap that the tree and the reserved shares leave free.
 *
 * @param heapBytes the JVM's heap limit
 * @param directBytes the JVM's direct memory limit; a value above the heap limit counts as the heap limit
 * @param eventLoops the number of event loops for clients
 */
public record MemoryBudget(long heapBytes, long directBytes, int eventLoops) {

    private static final long MIB = 1 << 20;

    /** Twice the default maximum size of a znode's data. */
    public static final int LOOP_BUFFER_BYTES_MAX = 2 << 20;

    /** An estimate of the fixed heap buffers of one busy event loop: deferred reads, a spare output array and a request. */
    private static final long EVENT_LOOP_BYTES = 7 * MIB;

    /** Covers the server's own objects, the regions that the garbage collector needs, and the one request by which each share can be exceeded. */
    private static final long BASE_BYTES = 12 * MIB;

    public MemoryBudget {
        directBytes = Math.min(directBytes, heapBytes);
    }

    // Heap, reserved.

    /** Transactions queued for a learner. At the limit the leader disconnects the learner. */
    public long learnerQueueBytes() {
        return Math.max(Math.min(64 * MIB, heapBytes / 4), heapBytes / 8);
    }

    /**
     * Replaces {@link #learnerQueueBytes} while a learner synchronizes. All learner queues, the commit log and the minimum disk backlog refer to the
     * same newest transactions, so the budget reserves only this largest limit, for any number of learners.
     */
    public long catchUpQueueBytes() {
        return Math.max(learnerQueueBytes(), heapBytes / 4);
    }

    /**
     * Transactions kept for a DIFF. At the limit the oldest are dropped. The share is at most half a learner queue, so that all of them can
     * be sent to a learner.
     */
    public long commitLogBytes() {
        return Math.min(learnerQueueBytes() / 2, heapBytes / 8);
    }

    /** The part of {@link #commitLogBytes} that may hold more than {@code commitLogCount} transactions. A DIFF of 64 MiB takes about 1 s. */
    public long extendedCommitLogBytes() {
        return Math.min(64 * MIB, heapBytes / 32);
    }

    /**
     * Proposals that wait for a quorum. They are part of each learner queue. At the limit the leader delays writes. 16 MiB allow 160 MB/s
     * if a commit takes 100 ms.
     */
    public long uncommittedBytes() {
        return Math.min(16 * MIB, heapBytes / 16);
    }

    /** Requests of this server's clients that have no response yet. At the limit busy connections are paused. */
    public long requestBytes() {
        return Math.min(16 * MIB, heapBytes / 32);
    }

    /** Watches and connections may always use this much, and more while the tree leaves it free; see {@link #clientStateBytes(long)}. */
    public long clientStateBytes() {
        return heapBytes / 16;
    }

    /**
     * The heap that a running snapshot may always use for old versions of changed znodes. Without this share, a server with a full heap
     * could never finish a snapshot.
     */
    public long snapshotCopyBytes() {
        return heapBytes / 16;
    }

    /** Cached lists of children, for each event loop. At the limit the cache drops the least recently used list. */
    public int listingCacheBytes() {
        // With a heap of at least 256 MB, the minimum fits a list of 1 MB, the most that clients accept by default.
        return (int) Math.max(Math.min(4 * MIB, heapBytes / 256), longResponseBytes() / eventLoops);
    }

    /**
     * The output buffers that one event loop retains for reuse, because allocating a buffer costs more than sending it. The loop retains
     * half as much for input.
     */
    public int loopBufferBytes() {
        return (int) Math.max(64 << 10, Math.min(LOOP_BUFFER_BYTES_MAX, heapBytes / 64 / eventLoops));
    }

    /**
     * A pool that all event loops borrow from for the responses of deferred reads, so that writes can overtake reads. At the limit writes
     * wait. The pool is smaller than one client's outbound share.
     */
    public int deferredReadBytes() {
        return longResponseBytes() / 2;
    }

    private int longResponseBytes() {
        return (int) Math.min(16 * MIB, directBytes / 64);
    }

    /**
     * The default limit on the tree. At the limit the leader refuses requests that grow it. A further 1/32 of the limit is the reserve for
     * ephemeral znodes. At most 1/16 of the heap is reserved for event loops, because many loops seldom have all their buffers full at
     * once.
     */
    public long treeBytes() {
        long loopBytes = deferredReadBytes() + eventLoops * (listingCacheBytes() + EVENT_LOOP_BYTES);
        long reserved = BASE_BYTES
                + catchUpQueueBytes()
                + snapshotCopyBytes()
                + requestBytes()
                + clientStateBytes()
                + Math.min(loopBytes, heapBytes / 16);
        return Math.max(MIB, (heapBytes - reserved) / 33 * 32);
    }

    // Heap that the tree leaves free.

    /**
     * The longest request that the server accepts when the tree has the given size, regardless of {@code jute.maxbuffer}. Two consecutive
     * requests and their transactions need up to 8 copies, each in contiguous heap. Every share either has space for such a request or may
     * be exceeded by one request.
     */
    public int largestRequestBytes(long usedTreeBytes) {
        long ofHeap = Math.min(heapBytes / 12, (heapBytes - Math.min(usedTreeBytes, treeBytes())) / 10);
        return (int) Math.min(1000 * MIB, Math.max(MIB, Math.min(ofHeap, directBytes / 4)));
    }

    /** The default limit on the ephemerals of one session. One transaction deletes them all, and needs about 700 bytes of heap per znode. */
    public long ephemeralsPerSession() {
        return treeBytes() / 2048;
    }

    /** The limit for watches and connections when the tree has the given size. */
    public long clientStateBytes(long usedTreeBytes) {
        return clientStateBytes() + Math.max(0, treeBytes() - usedTreeBytes) / 4 * 3;
    }

    /**
     * How far open connections may exceed {@link #clientStateBytes(long)} when the tree grows, so that one application's leak does not
     * disconnect the others. It is not reserved: it uses heap that {@link #catchUpQueueBytes} leaves free unless a learner is far behind.
     */
    public long clientOverdraftBytes() {
        return heapBytes / 16;
    }

    /**
     * One multiRead response. Above the limit the request fails. Every event loop may build such a response at the same time, so the limit falls
     * when there are many loops. It stays above the 1 MB that clients accept by default.
     */
    public int multiReadBytes() {
        return (int) Math.min(Math.min(256 * MIB, heapBytes / 16), Math.max(2 * MIB, heapBytes / 2 / eventLoops));
    }

    /** The default limit on one multiRead request in Keeper's dialect. A decoded request takes up to 6 times its length. */
    public int keeperMultiReadRequestBytes() {
        return (int) Math.min(16 * MIB, heapBytes / 64);
    }

    /** Responses above {@link #loopBufferBytes} that event loops are building. At the limit large reads wait. */
    public long hugeResponseBytes() {
        return heapBytes / 32;
    }

    /**
     * The limit for one list of children when the tree has the given size. The list is built on the heap and then copied. Above the limit
     * the request fails.
     */
    public int responseBytes(long usedTreeBytes) {
        long ofHeap = Math.max(heapBytes / 12, (heapBytes - usedTreeBytes) / 4);
        return (int) Math.min(1024 * MIB, Math.min(ofHeap, directBytes / 2));
    }

    /**
     * Committed transactions that wait for the disk (decision 0031). At the limit a learner leaves the quorum; a leader starts delaying
     * writes at half the limit. The minimum has space for one burst from a leader, in which a large transaction can count up to twice its
     * size.
     *
     * @param usedBytes the heap usage of all trees and their snapshot copies
     */
    public long diskBacklogBytes(long usedBytes) {
        return Math.max(3 * uncommittedBytes(), (heapBytes - usedBytes) / 2);
    }

    /**
     * The heap that a DIFF from the log may take on a learner. Above the limit the leader sends a snapshot. The leader assumes that the
     * learner's heap equals its own. A learner applies a DIFF in one step and sends nothing meanwhile, so the limit is capped at 1 GiB.
     */
    public long logDiffBytes(long treeBytes) {
        return Math.min(1024 * MIB, Math.min(heapBytes / 8, (heapBytes - treeBytes) / 4));
    }

    /** Audit and debug lines that wait for one log appender. At the limit the server waits briefly, and then drops lines. */
    public long logQueueBytes() {
        return Math.min(16 * MIB, heapBytes / 128);
    }

    /** The results of tracked writes, about 250 bytes each. At the limit the oldest are dropped, and their outcome becomes unknown. */
    public long writeResultBytes() {
        return Math.min(64 * MIB, heapBytes / 128);
    }

    /** The observations of an access policy; unused without a policy. At the limit the observations become incomplete. */
    public long accessObservationBytes() {
        return Math.min(32 * MIB, heapBytes / 128);
    }

    /**
     * A search of the transaction logs, or a rebuilt subtree. Formatting the result as text can use the same amount again. At the limit a
     * page of results ends early, and a rebuild fails.
     */
    public long historyBytes() {
        return Math.min(256 * MIB, heapBytes / 32);
    }

    /** All {@code wchc} and {@code wchp} listings in progress. At the limit the command fails. */
    public long watchListBytes() {
        return heapBytes / 3;
    }

    /**
     * The tree plus the old znode versions that a snapshot retains. The snapshot is abandoned when both this limit and
     * {@link #snapshotCopyBytes} are exceeded.
     */
    public long treeAndSnapshotBytes() {
        return treeAndTransferBytes() + (catchUpQueueBytes() - commitLogBytes()) / 2;
    }

    /**
     * Like {@link #treeAndSnapshotBytes}, for a snapshot that is sent to a learner. The learner's {@linkplain #catchUpQueueBytes queue}
     * holds the new values meanwhile.
     */
    public long treeAndTransferBytes() {
        return treeBytes() + snapshotCopyBytes();
    }

    /** A snapshot that retains more than this many bytes of old znode versions stops yielding to client requests. */
    public long pacedSnapshotBytes() {
        return heapBytes / 32;
    }

    /**
     * If its tree is larger than this, a learner spools the leader's snapshot to disk, because a second tree and the new proposals might
     * not fit into the heap.
     */
    public long secondTreeBytes() {
        return heapBytes / 16 * 3;
    }

    /** One record of a snapshot or log file. A reader treats a greater length as corruption. */
    public long fileRecordBytes() {
        return heapBytes / 8;
    }

    /**
     * The maximum number of sessions or ACLs in a snapshot. More would not fit into the heap, so a reader treats a greater count as
     * corruption.
     */
    public long snapshotEntries() {
        return heapBytes / 128;
    }

    // Direct memory. These shares can be full at the same time. Socket reads and TLS use the rest.

    /** Watch events and write responses queued for all clients. At the limit slow clients are disconnected. Large reads wait at twice the limit. */
    public long outboundBytes() {
        return directBytes / 8;
    }

    /** The part of {@link #outboundBytes} for one client. At the limit a client that does not read is disconnected. */
    public long outboundBytesPerClient() {
        return Math.max(4 * MIB, directBytes / 64);
    }

    /**
     * Bytes that were read from clients and wait for the rest of their request. At the limit the connections that have stalled longest are closed.
     * If direct memory is at most half of the heap, these bytes wait in the heap.
     */
    public long inputBytes() {
        return keepsInputInHeap() ? heapBytes / 4 : directBytes / 3;
    }

    /** The part of {@link #inputBytes} for long frames that are being received or wait for {@link #requestBytes}. At the limit further long frames stay in their sockets. */
    public long frameBytes() {
        return inputBytes() / 5;
    }

    /**
     * Chunks in flight to observers, with separate limits of this size for snapshots and for DIFFs from the log. At the limit further
     * observers wait.
     */
    public long observerSyncBytes() {
        return directBytes / 8;
    }

    /** The direct memory that the shares use when all are full. */
    public long directPeakBytes() {
        return 2 * outboundBytes() + 2 * observerSyncBytes() + (keepsInputInHeap() ? 0 : inputBytes());
    }

    /** Whether direct memory is too small for {@link #inputBytes}. */
    public boolean keepsInputInHeap() {
        return directBytes <= heapBytes / 2;
    }

    /** The limits that operators see in the log and in the metrics, by name. */
    public Map<String, Long> shares() {
        Map<String, Long> shares = new LinkedHashMap<>();
        shares.put("heap", heapBytes);
        shares.put("tree", treeBytes());
        shares.put("catch_up_queue", catchUpQueueBytes());
        shares.put("learner_queue", learnerQueueBytes());
        shares.put("commit_log", commitLogBytes());
        shares.put("uncommitted", uncommittedBytes());
        shares.put("requests", requestBytes());
        shares.put("largest_request", (long) largestRequestBytes(0));
        shares.put("client_state", clientStateBytes());
        shares.put("snapshot_copy", snapshotCopyBytes());
        shares.put("multi_read", (long) multiReadBytes());
        shares.put("deferred_reads", (long) deferredReadBytes());
        shares.put("listing_cache", (long) eventLoops * listingCacheBytes());
        shares.put("event_loop_buffers", eventLoops * EVENT_LOOP_BYTES);
        shares.put("history", historyBytes());
        shares.put("watch_lists", watchListBytes());
        shares.put("write_results", writeResultBytes());
        shares.put("direct", directBytes);
        shares.put("input", inputBytes());
        shares.put("outbound", outboundBytes());
        shares.put("outbound_per_client", outboundBytesPerClient());
        shares.put("observer_sync", 2 * observerSyncBytes());
        return shares;
    }
}
