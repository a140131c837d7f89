package io.paddock.server.replica.failover;

import io.paddock.server.election.FastElection;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.Random;

/**
 * The pause before the next election, after this server has failed to lead or to follow (hazard H31). The pause grows with each failure. It
 * is longest for a server that was elected but got no quorum of followers, so that the others elect a server that they can reach.
 *
 * <p>Owned by the replica thread.
 */
public final class ElectionBackoff {
    private static final long PAUSE_MS_MIN = 20;
    /** The base pause of a server that was elected but got no quorum. */
    private static final long ELECTED_PAUSE_MS_MIN = 320;
    /** The longest average pause of a server that was elected but got no quorum. */
    private static final long ELECTED_PAUSE_MS_MAX = 2_000;
    /** After this many consecutive failures, the pause stops growing, and an attempt to join a leader tries only one connection. */
    private static final int FAILURES_MAX = 5;

    private final Self self;
    private final FastElection election;
    private final Random random;
    /** The number of consecutive failures. */
    private int failures;
    /** True if this server was elected but got no quorum, at least once since it last served. */
    private boolean electedWithoutFollowers;

    private long lookingSinceMs;
    private long pauseEndMs;
    /** Until this time, this server stays out of elections as long as the other voters can elect a leader. */
    private long abstainUntilMs;

    /** @param random determines the pauses, so each server needs its own seed */
    public ElectionBackoff(Self self, FastElection election, Random random, long nowMs) {
        // A pause lasts from half to one and a half times its average. While an elected server without a quorum pauses,
        // the others must be able to end their own pauses, and to elect another leader.
        assert ELECTED_PAUSE_MS_MAX / 2 > (PAUSE_MS_MIN << FAILURES_MAX) * 3 / 2;
        assert ELECTED_PAUSE_MS_MIN > election.options().finalizeWaitMs();
        this.self = self;
        this.election = election;
        this.random = random;
        this.lookingSinceMs = nowMs;
        this.pauseEndMs = nowMs;
        this.abstainUntilMs = nowMs;
    }

    public void onTransition(EnsembleRole last, EnsembleRole next, long nowMs) {
        if (next instanceof Looking looking) {
            failures = looking.failed() ? Math.min(failures + 1, FAILURES_MAX) : 0;
            electedWithoutFollowers |= last instanceof Establishing;
            long pauseMs = pauseMsAfter(last, nowMs);
            lookingSinceMs = nowMs;
            pauseEndMs = nowMs + (failures == 0 ? 0 : pauseMs / 2 + random.nextInt((int) pauseMs));
            abstainUntilMs = nowMs + abstentionMsAfter(last, nowMs);
        } else if (next.serves()) {
            failures = 0;
            electedWithoutFollowers = false;
        }
    }

    public boolean isActive(long nowMs) {
        if (isNeededToEstablish()) {
            // The pause must end while the other voters still wait for a better vote.
            return nowMs
                    < Math.min(pauseEndMs, lookingSinceMs + election.options().finalizeWaitMs() * 3 / 4);
        }
        return nowMs < pauseEndMs || (nowMs < abstainUntilMs && othersCanElect());
    }

    public boolean hasFailedOften() {
        return failures >= FAILURES_MAX;
    }

    public boolean wasElectedInVain() {
        return electedWithoutFollowers;
    }

    private boolean othersCanElect() {
        return self.quorums().isQuorum(this::isOtherAvailableVoter);
    }

    /**
     * True if no leader can be established without this server. After a {@code paddock recover}, a new leader may need more followers than
     * a quorum (hazard H54). With long pauses, the required servers might not be in the same election for minutes.
     */
    private boolean isNeededToEstablish() {
        return !self.guard().mayEstablish(this::isOtherAvailableVoter)
                && self.quorums().isVoter(self.sid())
                && self.guard().mayEstablish(self.quorums()::isVoter);
    }

    private boolean isOtherAvailableVoter(long sid) {
        return sid != self.sid()
                && self.quorums().isVoter(sid)
                && !election.absent().contains(sid)
                && !election.hasReportedNoData(sid);
    }

    /** An elected server that has timed out without a quorum stays away for longer than the other voters wait for it. */
    private long abstentionMsAfter(EnsembleRole failed, long nowMs) {
        ZabOptions zab = self.options();
        return failed instanceof Establishing establishing && establishing.hasTimedOutWithoutQuorum(nowMs)
                ? Math.min(zab.initLimitMs(), 2 * FailoverPolicy.shortJoinTimeoutMs(zab))
                : 0;
    }

    private long pauseMsAfter(EnsembleRole failed, long nowMs) {
        if (failed instanceof Establishing) {
            return Math.min(ELECTED_PAUSE_MS_MAX, ELECTED_PAUSE_MS_MIN << failures);
        } else if (failed instanceof Discovering discovering && discovering.hasTakenLong(nowMs)) {
            // The failed attempt took long, so it already limits the retry rate. The next election may need this
            // server's vote.
            return PAUSE_MS_MIN;
        }
        return PAUSE_MS_MIN << failures;
    }
}
