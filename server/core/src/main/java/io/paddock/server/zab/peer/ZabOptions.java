package io.paddock.server.zab.peer;

/**
 * Limits of the agreement between peers. All servers of an ensemble must have the same ticks and limits.
 *
 * @param tickMs the unit of the configuration's limits; every leader sends a PING at least twice in it
 * @param initLimitMs for finding, joining and synchronizing
 * @param syncLimitMs for silence, and for acknowledgements
 * @param silenceMs the shortest silence after which a learner leaves a leader that is known to send PINGs often; see {@code
 *     FailoverPolicy}. With {@code syncLimitMs} or more all leaders are treated alike
 * @param recentMax how many committed transactions are kept for learners that lack only them
 * @param counterMax the highest counter that a leader gives away before it resigns (hazard H20)
 * @param truncateOrphans cut off what a learner has too much instead of sending it everything. Only safe if all servers
 *     drop snapshots that go beyond the cut, which release 3.9 does not (hazard H6). Without it only those are cut that {@code LearnerInfo.applied ask for it}
 * @param syncAsksQuorum a leader answers a sync only when a quorum has shown that it still leads (hazard H26)
 * @param followersCommit a leader lets far followers commit before it does ({@code LeaderAcks})
 * @param keepConnections client connections stay open through a leader change
 * @param writesDigests this server's transactions carry a digest when it leads
 * @param keepCreate2InMulti all ZooKeeper servers can apply a create2 in a multi, so a multi that one of them forwards stays as it is
 */
public record ZabOptions(
        long tickMs,
        long initLimitMs,
        long syncLimitMs,
        long silenceMs,
        int recentMax,
        long counterMax,
        boolean truncateOrphans,
        boolean syncAsksQuorum,
        boolean followersCommit,
        boolean keepConnections,
        boolean writesDigests,
        boolean keepCreate2InMulti) {

    /** Far from the end of 32 bits, so that what is under way can still be finished. */
    public static final long COUNTER_MAX = 0xffff_0000L;

    /** The default leader timeout. It is longer than a healthy server pauses. */
    public static final long SILENCE_MS = 1_000;

    /** A server of an ensemble checks its timeouts at least this often, unless it is idle and none is near. They are much shorter than session timeouts. */
    public static final long CHECK_INTERVAL_MS = 20;

    /** So many PINGs fit into the default leader timeout. A confirmation may also be that many PINGs old. */
    private static final int PINGS_PER_TIMEOUT = 5;

    /** If two ticks are further apart than a PING interval plus this, the leader itself has paused. */
    private static final long LATE_MS_MAX = 100;

    /** Sums of such limits are limits, too. */
    private static final long FOR_EVER_MS = Long.MAX_VALUE / 64;

    public ZabOptions(
            long tickMs,
            long initLimitMs,
            long syncLimitMs,
            long silenceMs,
            int recentMax,
            long counterMax,
            boolean truncateOrphans,
            boolean syncAsksQuorum,
            boolean followersCommit,
            boolean keepConnections) {
        this(
                tickMs,
                initLimitMs,
                syncLimitMs,
                silenceMs,
                recentMax,
                counterMax,
                truncateOrphans,
                syncAsksQuorum,
                followersCommit,
                keepConnections,
                false,
                false);
    }

    public ZabOptions(
            long tickMs, long initLimitMs, long syncLimitMs, int recentMax, long counterMax, boolean truncateOrphans) {
        this(tickMs, initLimitMs, syncLimitMs, SILENCE_MS, recentMax, counterMax, truncateOrphans, true, true, true);
    }

    public static ZabOptions of(long tickMs, int initLimit, int syncLimit) {
        return new ZabOptions(tickMs, tickMs * initLimit, tickMs * syncLimit, 500, COUNTER_MAX, false);
    }

    /** Of a server that is alone: nobody else could do better, so it waits for its disk and does not resign. */
    public static ZabOptions alone(long tickMs) {
        return new ZabOptions(
                tickMs, FOR_EVER_MS, FOR_EVER_MS, SILENCE_MS, 0, Long.MAX_VALUE, false, true, true, false);
    }

    /** How often a leader of ours sends PINGs. */
    public long pingMs() {
        return Math.max(1, Math.min(SILENCE_MS / PINGS_PER_TIMEOUT, tickMs / 8));
    }

    /** After this silence, a learner asks the voters about its leader. The rest of the leader timeout is for their responses. */
    public long suspicionMs() {
        return Math.min(silenceMs, Math.max(silenceMs - silenceMs / 4, 2 * pingMs()));
    }

    /** Between an election and service, a peer that is silent for this long counts as absent. A leader then sends only two PINGs per tick. */
    public long joinSilenceMs() {
        return Math.max(tickMs, silenceMs);
    }

    /** A server whose last confirmed report is this old may be cut off. In a healthy ensemble it is up to 3 PINGs old, and 4 behind an observer master. */
    public long confirmationTimeoutMs() {
        return Math.max(silenceMs, PINGS_PER_TIMEOUT * pingMs());
    }

    /**
     * How long sessions go on aging after a running leader last heard a quorum: until it may be cut off. A live client's session must
     * outlast that time, so it is at most half a tick, a quarter of the shortest default session. It always covers the gap between two heartbeats.
     */
    public long agingWithoutQuorumMs() {
        return Math.max(heartbeatGapMs(), Math.min(confirmationTimeoutMs(), tickMs / 2));
    }

    /** How long sessions go on aging while their server is paused: a PING interval (L6), but no less than a tick may be late. */
    public long agingInOwnPauseMs() {
        return Math.max(pingMs(), LATE_MS_MAX);
    }

    /**
     * How long a packet may wait behind writes on its way to another server ({@link LinkWindow}). With five voters, a report and its
     * confirmation take up to three PING intervals and pass four queues, and all that must fit into {@link #confirmationTimeoutMs}.
     */
    public long queueMs() {
        return confirmationTimeoutMs() / 10;
    }

    /** Of that time between two of its ticks, what a leader can hold against others. */
    public long watchedMs(long betweenTicksMs) {
        return Math.min(betweenTicksMs, heartbeatGapMs());
    }

    /** The longest time between two heartbeats of a healthy leader, or between two responses to them. */
    public long heartbeatGapMs() {
        return pingMs() + LATE_MS_MAX;
    }
}
