package io.paddock.server.zab.ages;

/**
 * A voter's promise to respect the {@link Grace} periods that a leader may have granted. An <em>older</em> leader, such as ZooKeeper, knows
 * nothing of them, and can expire a session one timeout after its own start. So a voter that is <em>bound</em> by this promise delays that
 * start by {@link Grace#EXTRA_MS_MAX}.
 *
 * <p>The wait begins when the voter meets the older leader, not when it lost its own leader. Other voters may have confirmed activity since
 * then, and one of them may have become that older leader by a rollback. For the same reason, the wait lapses when no older leader has asked
 * for that long: the servers may have been upgraded since.
 *
 * <p>Owned by the replica thread.
 */
public final class GracePromise {
    private boolean bound;
    private long waitEndsMs;
    private long waitLapsesMs = Long.MIN_VALUE;

    /** Call also at the start of a server that has had a leader, because the promise is not on disk. */
    public void bind() {
        bound = true;
        waitLapsesMs = Long.MIN_VALUE;
    }

    /** Call only when an older leader could start without harm. */
    public void release() {
        bound = false;
    }

    public boolean isBound() {
        return bound;
    }

    /** Returns true if this voter may promise an epoch to an older leader. Call on each tick while that leader asks. */
    public boolean allowsOlderLeader(long nowMs) {
        if (nowMs >= waitLapsesMs) {
            waitEndsMs = nowMs + Grace.EXTRA_MS_MAX;
        }
        waitLapsesMs = nowMs + Grace.EXTRA_MS_MAX;
        return !bound || nowMs >= waitEndsMs;
    }
}
