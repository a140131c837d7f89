package io.paddock.server.election;

import io.paddock.common.wire.MalformedRecord;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.ensemble.Quorums;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/**
 * The election's rules for voters that have lost the end of their log (hazard H42). While such a voter withholds its log, it reports its epoch and the
 * zxid -1. Owned by the replica thread.
 */
public final class ShortenedLogs {

    /** Not -1, because -1 is the epoch of a new server. */
    private static final long NOT_DISCLOSED = Long.MIN_VALUE;

    private static final long NOT_WAITING = Long.MIN_VALUE;

    private final long sid;

    /** How long a quorum of voters with complete logs waits for a withheld log. */
    private final long waitMs;

    private final LongFunction<PeerRecord> peers;

    /** While this is its current epoch, this server needs the votes of all voters to decide. */
    private long disclosedEpoch = NOT_DISCLOSED;

    private long waitEndsMs = NOT_WAITING;

    ShortenedLogs(long sid, long waitMs, LongFunction<PeerRecord> peers) {
        this.sid = sid;
        this.waitMs = waitMs;
        this.peers = peers;
    }

    /** True if every other voter has reported in this election that it is looking. A voter may have stopped since. */
    public boolean allVotersLook(Quorums deciders) {
        return deciders.voters().stream()
                .filter(voter -> voter != sid)
                .map(peers::apply)
                .allMatch(peer -> peer.inElection != null && peer.report() == null);
    }

    /**
     * True if the given servers are a quorum of every proposed member list that another voter has reported. That voter needs such a quorum
     * too.
     */
    public boolean areQuorumOfProposals(Ensemble current, LongPredicate servers) {
        return current.voters().stream()
                .map(voter -> proposedIn(peers.apply(voter).configuration))
                .allMatch(proposed ->
                        proposed == null || proposed.version() <= current.version() || proposed.isQuorum(servers));
    }

    private static Ensemble proposedIn(String configuration) {
        try {
            return configuration == null ? null : EnsembleText.proposed(configuration);
        } catch (MalformedRecord unreadable) {
            return null; // The election reports the malformed list.
        }
    }

    /** True if the voter votes for an empty history in this election, which implies that its own history is empty too. */
    public boolean votesForEmpty(long voter) {
        Heard message = peers.apply(voter).inElection;
        return message != null && isEmpty(message.vote());
    }

    /** True if a quorum of voters has reported in this election that they are leading or following. */
    public boolean quorumHasDecided(Quorums deciders) {
        return deciders.isQuorum(voter -> peers.apply(voter).report() != null);
    }

    /** True if the voter votes for a history that is older than {@code own}, both in the order of votes and by its last zxid. */
    public boolean votesForOlder(long voter, Vote own) {
        Heard message = peers.apply(voter).inElection;
        if (message == null) {
            return false;
        }
        Vote theirs = message.vote();
        return theirs.zxid() >= 0 && own.isAheadOf(theirs) && own.zxid() > theirs.zxid();
    }

    /** True if the sender of the vote must be notified at once that this server may be withholding a log. */
    static boolean mustWarn(Candidacy candidacy, Vote vote) {
        return candidacy.blank() && mayBeAhead(candidacy.currentEpoch(), vote);
    }

    private static boolean mayBeAhead(long withheldEpoch, Vote vote) {
        return withheldEpoch > 0 && vote.zxid() >= 0 && withheldEpoch >= vote.peerEpoch();
    }

    private static boolean isEmpty(Vote vote) {
        return vote.zxid() == 0 && vote.peerEpoch() == 0;
    }

    /** Until its current epoch changes, this server decides only after it has compared the votes of all voters. */
    public void requireAllVoters(long currentEpoch) {
        disclosedEpoch = currentEpoch;
    }

    /**
     * True if this server may end the election with the given vote. It can always join a quorum that has decided without it. A vote with a
     * later epoch also proves such a decision.
     */
    boolean mayDecide(Candidacy candidacy, Vote vote, Quorums deciders, LongPredicate showsNoNewerData) {
        return candidacy.currentEpoch() > disclosedEpoch
                || vote.peerEpoch() > disclosedEpoch
                || quorumHasDecided(deciders)
                || deciders.voters().stream()
                        .filter(voter -> voter != sid && deciders.weight(voter) > 0)
                        .allMatch(voter -> peers.apply(voter).cannotVote() || showsNoNewerData.test(voter));
    }

    /**
     * True if a quorum that agrees on the proposal must still wait for a voter with a withheld log to become a candidate. The wait is
     * limited, because that log may be older, and a voter that has really lost its data may send the same report. A new round does not
     * extend the limit.
     */
    boolean awaitsCandidate(Vote proposal, Quorums deciders, long nowMs) {
        boolean mayBeWithheld = deciders.voters().stream()
                .map(peers::apply)
                .anyMatch(peer ->
                        peer.cannotVote() && mayBeAhead(peer.inElection.vote().peerEpoch(), proposal));
        if (mayBeWithheld && waitEndsMs == NOT_WAITING) {
            waitEndsMs = nowMs + waitMs;
        }
        return mayBeWithheld && nowMs < waitEndsMs;
    }

    /** Called when this server serves again. Its next election may then wait for a withheld log again. */
    void onEstablished() {
        waitEndsMs = NOT_WAITING;
    }
}
