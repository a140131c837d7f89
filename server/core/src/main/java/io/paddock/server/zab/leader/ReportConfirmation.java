package io.paddock.server.zab.leader;

/**
 * The time before which a leader confirms {@link SessionReports}. A report may have come after its session had expired. So it is confirmed only
 * when the expiries before it are committed, and the learner therefore knows of them. Later expiries do not matter: they could follow each other
 * for seconds.
 *
 * <p>Owned by the replica thread.
 */
public final class ReportConfirmation {

    private long confirmedMs = SessionReports.NEVER;
    /** Becomes the confirmed time when {@link #awaitedZxid} is committed. */
    private long nextMs = SessionReports.NEVER;

    private long awaitedZxid;

    public long confirmedMs() {
        return confirmedMs;
    }

    /**
     * Advances the confirmed time.
     *
     * @param quorumFollowedAtMs the latest time at which the leader is known to have had a quorum
     */
    public void update(long quorumFollowedAtMs, long lastExpiryZxid, long committedZxid) {
        if (committedZxid >= awaitedZxid) {
            confirmedMs = nextMs;
            nextMs = Math.max(nextMs, quorumFollowedAtMs);
            awaitedZxid = lastExpiryZxid;
        }
        if (committedZxid >= awaitedZxid) {
            confirmedMs = nextMs;
        }
    }
}
