package io.paddock.server.flow;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Divides the server's memory into shares. A share is only a limit: nothing is allocated in advance, and the component that uses the share
 * enforces the limit. Each method returns one limit, and its comment describes what the limit applies to.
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

    /** No heap allows a longer request. */
    public static final int REQUEST_BYTES_MAX = 1000 << 20;

    /** An estimate of the fixed heap buffers of one busy event loop: deferred reads, a spare output array and a request. */
    private static final long EVENT_LOOP_BYTES = 7 * MIB;

    /**
     * The fixed overhead. It covers the server's own objects and the regions that the garbage collector needs. It also allows for each
     * share being exceeded by one request.
     */
    private static final long BASE_BYTES = 12 * MIB;

    public MemoryBudget {
        directBytes = Math.min(directBytes, heapBytes);
    }

    // Heap, reserved.

    /** The limit on the transactions queued for a learner (a follower or observer). At the limit the leader disconnects the learner. */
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
     * The limit on the recent transactions that are kept in memory for a DIFF synchronization. At the limit the oldest are dropped. The
     * limit is at most half of {@link #learnerQueueBytes}, so that all of them can be sent to a learner.
     */
    public long commitLogBytes() {
        return Math.min(learnerQueueBytes() / 2, heapBytes / 8);
    }

    /** The part of {@link #commitLogBytes} that may hold more than {@code commitLogCount} transactions. A DIFF of 64 MiB takes about 1 s. */
    public long extendedCommitLogBytes() {
        return Math.min(64 * MIB, heapBytes / 32);
    }

    /**
     * The limit on proposals that wait for a quorum. They are part of each learner queue. At the limit the leader delays writes. 16 MiB
     * allow 160 MB/s if a commit takes 100 ms.
     */
    public long uncommittedBytes() {
        return Math.min(16 * MIB, heapBytes / 16);
    }

    /** The limit on the requests of this server's clients that have no response yet. At the limit busy connections are paused. */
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

    /** The limit on each event loop's cache of child lists. At the limit the cache drops the least recently used list. */
    public int listingCacheBytes() {
        // With a heap of at least 256 MB, the minimum fits a list of 1 MB, the most that clients accept by default.
        return (int) Math.max(Math.min(4 * MIB, heapBytes / 256), longResponseBytes() / eventLoops);
    }

    /**
     * The size of the output buffers that one event loop retains for reuse, because allocating a buffer costs more than sending it. The
     * loop retains half as much for input.
     */
    public int loopBufferBytes() {
        return (int) Math.max(64 << 10, Math.min(LOOP_BUFFER_BYTES_MAX, heapBytes / 64 / eventLoops));
    }

    /**
     * The size of a pool from which all event loops borrow memory for the responses of deferred reads. A deferred read is a read that a
     * later write of the same connection may overtake. When the pool is empty, writes wait for earlier reads. The pool is smaller than
     * {@link #outboundBytesPerClient}.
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
        long heapLimit = Math.min(heapBytes / 12, (heapBytes - Math.min(usedTreeBytes, treeBytes())) / 10);
        return (int) Math.min(REQUEST_BYTES_MAX, Math.max(MIB, Math.min(heapLimit, directBytes / 4)));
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
     * How far open connections may exceed {@link #clientStateBytes(long)} when the tree grows. This keeps an application that leaks znodes
     * from disconnecting other applications. The amount is not reserved. It uses the heap of {@link #catchUpQueueBytes}, which is free
     * unless a learner is far behind.
     */
    public long clientOverdraftBytes() {
        return heapBytes / 16;
    }

    /**
     * The limit on one multiRead response. Above the limit the request fails. Every event loop may build such a response at the same time,
     * so the limit falls when there are many loops. It stays above the 1 MB that clients accept by default.
     */
    public int multiReadBytes() {
        return (int) Math.min(Math.min(256 * MIB, heapBytes / 16), Math.max(2 * MIB, heapBytes / 2 / eventLoops));
    }

    /**
     * The default limit on one multiRead request from a client that uses ClickHouse Keeper's extensions. A decoded request takes up to 6
     * times its length.
     */
    public int keeperMultiReadRequestBytes() {
        return (int) Math.min(16 * MIB, heapBytes / 64);
    }

    /** The limit on all responses under construction that are larger than {@link #loopBufferBytes}. At the limit large reads wait. */
    public long hugeResponseBytes() {
        return heapBytes / 32;
    }

    /**
     * The limit for one list of children when the tree has the given size. The list is built on the heap and then copied. Above the limit
     * the request fails.
     */
    public int responseBytes(long usedTreeBytes) {
        long heapLimit = Math.max(heapBytes / 12, (heapBytes - usedTreeBytes) / 4);
        return (int) Math.min(1024 * MIB, Math.min(heapLimit, directBytes / 2));
    }

    /**
     * The limit on committed transactions that are not yet written to disk (decision 0031). At the limit a learner leaves the quorum; a
     * leader starts delaying writes at half the limit. The minimum has space for one burst from a leader, in which a large transaction can
     * count up to twice its size.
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

    /** The size of the queue of one log appender. At this size the server holds audited writes, and drops debug lines. */
    public long logQueueBytes() {
        return Math.min(16 * MIB, heapBytes / 128);
    }

    /**
     * The limit on the write results that the server keeps for clients that have lost a response. Each result takes about 250 bytes. At the
     * limit the oldest results are dropped, and the server reports those writes as unknown.
     */
    public long writeResultBytes() {
        return Math.min(64 * MIB, heapBytes / 128);
    }

    /** The limit on the client actions that an access policy records; unused without a policy. At the limit the record becomes incomplete. */
    public long accessObservationBytes() {
        return Math.min(32 * MIB, heapBytes / 128);
    }

    /**
     * The limit on the result of a search of the transaction logs, or on a subtree that is rebuilt from them. Formatting the result as text
     * can use the same amount again. At the limit a page of results ends early, and a rebuild fails.
     */
    public long historyBytes() {
        return Math.min(256 * MIB, heapBytes / 32);
    }

    /** The limit on all {@code wchc} and {@code wchp} listings in progress. At the limit the command fails. */
    public long watchListBytes() {
        return heapBytes / 3;
    }

    /**
     * The limit on the tree plus the old znode versions that a snapshot retains. The snapshot is abandoned when both this limit and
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

    /**
     * A snapshot is normally throttled in favor of client requests. It is no longer throttled once it retains more than this many bytes of
     * old znode versions.
     */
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

    /** The maximum length of one record of a snapshot or log file. A reader treats a greater length as corruption. */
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

    /**
     * The limit on the watch events and write responses queued for all clients. At the limit slow clients are disconnected. Large reads
     * wait at twice the limit.
     */
    public long outboundBytes() {
        return directBytes / 8;
    }

    /** The part of {@link #outboundBytes} for one client. At the limit a client that does not read is disconnected. */
    public long outboundBytesPerClient() {
        return Math.max(4 * MIB, directBytes / 64);
    }

    /**
     * The limit on the bytes of partially received requests. At the limit the connections that have stalled longest are closed. If direct
     * memory is at most half of the heap, these bytes wait in the heap.
     */
    public long inputBytes() {
        return keepsInputInHeap() ? heapBytes / 4 : directBytes / 3;
    }

    /** The part of {@link #inputBytes} for long frames that are being received or wait for {@link #requestBytes}. At the limit further long frames stay in their sockets. */
    public long frameBytes() {
        return inputBytes() / 5;
    }

    /**
     * The limit on the data in flight to synchronizing observers. It applies separately to snapshots and to DIFFs from the log. At the
     * limit further observers wait.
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
