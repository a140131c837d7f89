package io.paddock.server.zab.leader;

/**
 * An upper bound on the bytes of the proposals that one follower has not acknowledged. It counts two consecutive groups of proposals instead of
 * each one, and drops the older group when all of it is acknowledged. Owned by its {@link Learner}.
 */
final class UnacknowledgedBytes {

    private long olderEndZxid;
    private long olderBytes;
    private long newerEndZxid;
    private long newerBytes;

    void onSent(long zxid, long bytes) {
        newerEndZxid = zxid;
        newerBytes += bytes;
    }

    void onAcknowledged(long zxid) {
        if (zxid >= olderEndZxid) {
            olderEndZxid = newerEndZxid;
            olderBytes = zxid >= newerEndZxid ? 0 : newerBytes;
            newerBytes = 0;
        }
    }

    long get() {
        return olderBytes + newerBytes;
    }
}
