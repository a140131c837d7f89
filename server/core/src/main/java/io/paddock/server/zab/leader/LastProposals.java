package io.paddock.server.zab.leader;

/**
 * An upper bound on the zxid of each session's last proposal. Sessions share the slots of a fixed table, so no entry needs to be removed,
 * and a proposal costs one array store. A sync uses this bound to wait for its session's own writes. If a session shares a slot with a busy
 * session, its syncs only wait longer.
 *
 * <p>Owned by the replica thread.
 */
final class LastProposals {

    private static final int SLOT_BITS = 12;

    /** A hash multiplier that spreads consecutive session IDs over the table. */
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final long[] zxids = new long[1 << SLOT_BITS];

    /** Records a proposal. Call in zxid order. */
    void add(long sessionId, long zxid) {
        zxids[slotOf(sessionId)] = zxid;
    }

    /** Returns an upper bound on the zxid of the session's last proposal. May return 0 if the session has had no proposal. */
    long of(long sessionId) {
        return zxids[slotOf(sessionId)];
    }

    private static int slotOf(long sessionId) {
        return (int) ((sessionId * GOLDEN_RATIO) >>> (Long.SIZE - SLOT_BITS));
    }
}
