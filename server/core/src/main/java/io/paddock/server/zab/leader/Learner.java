package io.paddock.server.zab.leader;

import io.paddock.common.Zxid;
import io.paddock.server.space.Capacity;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.peer.LinkWindow;
import io.paddock.server.zab.wire.ClaimedTree;
import io.paddock.server.zab.wire.LearnerInfo;

/**
 * What the leader knows of one learner. It belongs to one link and ends with it: what an older link of the same peer still
 * delivers concerns nobody (hazard H35). Owned by the replica thread.
 */
public final class Learner {

    public enum Phase {
        /** Has said nothing yet. */
        UNIDENTIFIED,
        /** Has said who it is; is told the epoch when that is decided. */
        WAITING,
        /** Was told the epoch, or was sent one of its {@link LogParts}. It says next what it has. */
        ASKED,
        /** Has said what it has; is synchronized when discovery is over. */
        PROMISED,
        SYNCHRONIZING,
        /** Has the initial history on disk; is told to serve when a quorum has. */
        SYNCHRONIZED,
        SERVING
    }

    private final long link;
    private final long linkedMs;
    private Phase phase = Phase.UNIDENTIFIED;
    private long sid = -1;
    private boolean follower;
    private boolean ours;
    /** See {@link LearnerInfo#applied}. */
    private long applied = LearnerInfo.UNTOLD;

    private boolean announcesGrace;
    private boolean unverifiedTree;
    private boolean hasUnsharedWrites;
    private ClaimedTree claimedTree;
    private Ancestry ancestry = Ancestry.UNKNOWN;
    /** The ensemble's capacity as it was last sent; null before the first. */
    private Capacity announced;

    private LogParts logParts = new LogParts(0);

    private long acceptedEpoch;
    /** Whether its promise was given to this leader, and counts. */
    private boolean promiseCounts;
    /** The end of what it has on disk, as it says. */
    private long claim;
    /**
     * The end of what it has when it is synchronized: it had these transactions before, or gets them with their commit. COMMITs
     * at or below are not for it, and it acknowledges nothing of that but NEWLEADER.
     */
    private long commitsAfter;
    /** The highest zxid that was sent to it. */
    private long sent;
    /** It serves when the leader has committed this. */
    private long serveAfter;
    /** What it acknowledged. Counts from SYNCHRONIZED on. */
    private long acked;
    /** When it last acknowledged something, or had nothing to acknowledge. */
    private long ackMovedMs;

    private final UnacknowledgedBytes unacknowledged = new UnacknowledgedBytes();

    private long lastHeardMs;
    /** Since then, while the leader ran and this one might have left it early. */
    private long silentMs;

    private final Pings pings = new Pings();
    /** Counts the proposals to a follower that serves. Its probes are PINGs. */
    private final LinkWindow window;

    private final SessionReports reports = new SessionReports();
    private final LeaderAges.Exchange ages = new LeaderAges.Exchange();
    private final LeaderGrace.Exchange grace = new LeaderGrace.Exchange();

    /** What the last of its syncs waits for. */
    private long syncBarrier;

    Learner(long link, LinkWindow window, long nowMs) {
        this.window = window;
        this.link = link;
        this.linkedMs = nowMs;
        this.lastHeardMs = nowMs;
    }

    void identify(LearnerInfo info, boolean follows, long accepted) {
        sid = info.sid();
        ours = info.ours();
        applied = info.applied();

        announcesGrace = info.keepsAges();
        unverifiedTree = info.unverifiedTree();
        hasUnsharedWrites = info.hasUnsharedWrites();
        claimedTree = info.tree();
        logParts = new LogParts(info.logPartBytes());
        follower = follows;
        acceptedEpoch = accepted;
        phase = Phase.WAITING;
    }

    void asked() {
        phase = Phase.ASKED;
    }

    /** A learner with unshared writes may have lost an ensemble's data before it wrote them. It counts only for a leader that has them too. */
    void promised(long newClaim, boolean counts, History leader) {
        claim = newClaim;
        // After a part of the log, the claim has moved along the leader's history.
        ancestry = ancestry == Ancestry.PREFIX && newClaim > claimedTree.zxid()
                ? ancestry
                : Ancestry.of(claimedTree, newClaim, leader);
        // Two histories with the same zxids both have acknowledged writes, so only a quorum with the same one may
        // replace the other. If the logs have no digests, different trees are no evidence of different histories.
        boolean isRival = ancestry == Ancestry.FORK
                && leader.unshared() == null
                && !unverifiedTree
                && !leader.recent().endsWithoutDigest();
        promiseCounts = counts && (!hasUnsharedWrites || ancestry.isContained()) && !isRival;
        phase = Phase.PROMISED;
    }

    void synchronizing(long end, long servesAfter, long lastSent, long nowMs) {
        phase = Phase.SYNCHRONIZING;
        commitsAfter = end;
        serveAfter = servesAfter;
        sent = lastSent;
        ackMovedMs = nowMs;
    }

    /** It has all of the initial history of this epoch on disk, and what it claimed. */
    void synchronizedWith(long epoch, long nowMs) {
        phase = Phase.SYNCHRONIZED;
        acked = Math.max(acked, Math.max(Zxid.of(epoch, 0), commitsAfter));
        ackMovedMs = nowMs;
    }

    void serving(long nowMs) {
        phase = Phase.SERVING;
        ackMovedMs = nowMs;
    }

    /** It goes on in that epoch. What it has of it on disk it acknowledges, also that it has begun. */
    void goesOn(long epoch, long nowMs) {
        sent = Zxid.of(epoch, 0);
        ackMovedMs = nowMs;
    }

    public void proposed(long zxid, long bytes, long nowMs) {
        unacknowledged.onSent(zxid, bytes);
        if (acked >= sent) {
            ackMovedMs = nowMs;
        }
        sent = zxid;
    }

    public void acked(long zxid, long nowMs) {
        if (zxid > acked && zxid <= sent) {
            acked = zxid;
            ackMovedMs = nowMs;
            unacknowledged.onAcknowledged(zxid);
        }
    }

    /** An upper bound, without the transactions of the synchronization. */
    long unacknowledgedBytes() {
        return acked >= sent ? 0 : unacknowledged.get();
    }

    public void heard(long nowMs) {
        lastHeardMs = nowMs;
    }

    /** The leader has run for {@code watchedMs} of the time between the two. */
    void awaited(long watchedMs, long sinceMs, long nowMs) {
        if (ours && (phase == Phase.SERVING || phase == Phase.ASKED)) {
            silentMs = lastHeardMs >= sinceMs ? Math.min(watchedMs, nowMs - lastHeardMs) : silentMs + watchedMs;
        } else {
            silentMs = 0; // It leaves no sooner than at the sync limit.
        }
    }

    long silentMs() {
        return silentMs;
    }

    /** Returns true if the learner is to be sent that capacity now. */
    boolean tryAnnounce(Capacity capacity) {
        boolean isNews = awaitsAnnouncement(capacity);
        announced = isNews ? capacity : announced;
        return isNews;
    }

    boolean awaitsAnnouncement(Capacity capacity) {
        return ours && phase == Phase.SERVING && !capacity.equals(announced);
    }

    void pinged() {
        if (phase == Phase.SERVING) {
            pings.onSent();
        }
    }

    /** The end of what it has on disk, as far as it may be counted; 0 before the initial history is there. */
    public long mark() {
        return phase.compareTo(Phase.SYNCHRONIZED) >= 0 ? acked : 0;
    }

    boolean isStuck(long nowMs, long limitMs) {
        return follower && phase == Phase.SERVING && acked < sent && nowMs - ackMovedMs > limitMs;
    }

    public long link() {
        return link;
    }

    long linkedMs() {
        return linkedMs;
    }

    public Phase phase() {
        return phase;
    }

    public long sid() {
        return sid;
    }

    public boolean follower() {
        return follower;
    }

    /** Whether it runs Paddock. */
    public boolean isOurs() {
        return ours;
    }

    /** The end of what its tree showed when it came; {@link LearnerInfo#UNTOLD} of others than ours. */
    long applied() {
        return applied;
    }

    /** Whether it can commit by {@link LeaderAcks}, and is far enough to gain by that. */
    boolean couldCommitEarly() {
        return follower && ours && phase == Phase.SERVING && pings.areSlow();
    }

    /** Whether it may keep a client connection open although no leader confirms the session (G4). ZooKeeper does. */
    boolean servesWithoutDeadlines() {
        return phase == Phase.SERVING && !ours;
    }

    /** See {@link LearnerInfo#unverifiedTree}. */
    boolean hasUnverifiedTree() {
        return unverifiedTree;
    }

    boolean hasUnsharedWrites() {
        return hasUnsharedWrites;
    }

    Ancestry ancestry() {
        return ancestry;
    }

    /** Whether a DIFF might continue a history that the leader never had. The learner checks a snapshot before it gives up unshared writes. */
    boolean mayHaveForked() {
        return ancestry == Ancestry.FORK || (hasUnsharedWrites && ancestry != Ancestry.PREFIX);
    }

    public boolean counts() {
        return promiseCounts;
    }

    public long acceptedEpoch() {
        return acceptedEpoch;
    }

    public long claim() {
        return claim;
    }

    long commitsAfter() {
        return commitsAfter;
    }

    long serveAfter() {
        return serveAfter;
    }

    long ackMovedMs() {
        return ackMovedMs;
    }

    long lastHeardMs() {
        return lastHeardMs;
    }

    /** The barrier of its next sync, which needs that one: it takes each SYNC for the answer to its oldest. */
    long raiseBarrier(long needed) {
        syncBarrier = Math.max(syncBarrier, needed);
        return syncBarrier;
    }

    LogParts logParts() {
        return logParts;
    }

    /** Whether it is a follower that takes and reports the ages of sessions. */
    boolean keepsAges() {
        return follower && announcesGrace;
    }

    /** False for ZooKeeper, and for a server that keeps no connections. */
    boolean announcesGrace() {
        return announcesGrace;
    }

    LeaderGrace.Exchange grace() {
        return grace;
    }

    LeaderAges.Exchange ages() {
        return ages;
    }

    SessionReports reports() {
        return reports;
    }

    LinkWindow window() {
        return window;
    }

    public Pings pings() {
        return pings;
    }

    @Override
    public String toString() {
        return (follower ? "follower " : "observer ") + sid;
    }
}
