package io.paddock.server.zab.leader;

/**
 * An upper bound on the zxid of each session's last proposal. Sessions share the slots of a fixed table, so no entry
 * needs to be removed, and a proposal costs one array store. A session that shares a slot with a busy session only
 * waits longer.
 *
 * <p>Owned by the replica thread.
 */
final class LastProposals {

    private static final int PLACE_BITS = 12;

    /** Spreads ids that follow each other. */
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final long[] zxids = new long[1 << PLACE_BITS];

    /** In the order of their numbers. */
    void add(long sessionId, long zxid) {
        zxids[place(sessionId)] = zxid;
    }

    /** Not before its last one; may be 0 if it had none. */
    long of(long sessionId) {
        return zxids[place(sessionId)];
    }

    private static int place(long sessionId) {
        return (int) ((sessionId * GOLDEN_RATIO) >>> (Long.SIZE - PLACE_BITS));
    }
}
