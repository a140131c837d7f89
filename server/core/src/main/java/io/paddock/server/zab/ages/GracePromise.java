package io.paddock.server.zab.ages;

/**
 * A voter's promise to respect the {@link Grace} periods that a leader may have granted. An <em>older</em> leader, such as ZooKeeper, knows
 * nothing of them, and can expire a session one timeout after its own start. So a voter that is <em>bound</em> by this promise delays that
 * start by {@link Grace#EXTRA_MS_MAX}.
 *
 * <p>The wait begins when the voter meets the older leader, not when it lost its own leader. Other voters may have confirmed activity since
 * then, and one of them may have become that older leader by a rollback.
 *
 * <p>The voter waits only once, because a leader with a short {@code initLimit} gives up first and asks again much later. That leader has
 * promised the epoch that it offered, so even after an upgrade it cannot help the earlier leader to confirm activity. A later leader grants
 * nothing before it has bound this voter again.
 *
 * <p>Owned by the replica thread.
 */
public final class GracePromise {
    private static final long NOT_BEGUN = Long.MAX_VALUE;

    private boolean bound;
    private long waitEndsMs = NOT_BEGUN;

    /** Call also at the start of a server that has had a leader, because the promise is not on disk. */
    public void bind() {
        bound = true;
        waitEndsMs = NOT_BEGUN;
    }

    /** Call only when an older leader could start without harm. */
    public void release() {
        bound = false;
    }

    public boolean isBound() {
        return bound;
    }

    /** Returns true if this voter may promise an epoch to an older leader. The first call begins the wait. */
    public boolean allowsOlderLeader(long nowMs) {
        waitEndsMs = Math.min(waitEndsMs, nowMs + Grace.EXTRA_MS_MAX);
        return !bound || nowMs >= waitEndsMs;
    }
}
