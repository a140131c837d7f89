package io.paddock.server.election;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The election's rules for a server that may have lost its disk, and must vote because the others have no quorum without it (hazard H19).
 * These rules avoid a discovery that would fail because a required promise is missing. If the leader does not enforce that requirement in
 * discovery, these rules are the only protection.
 *
 * <p>Owned by the replica thread.
 */
final class EmptyVoter {
    /**
     * At a first installation, a voter that accepts connections gets this many times the usual wait to respond. It may be unable to resolve this
     * server's new address until a DNS cache expires.
     */
    private static final int REACHABLE_WAIT_FACTOR = 24;

    private final long sid;
    private final ElectionOptions options;
    private final LongFunction<PeerRecord> peers;
    /** The current member list. */
    private Ensemble current;
    /** Null before the first election. */
    private Candidacy candidacy;
    /** The vote with the newest history that any voter has sent to this process. */
    private Vote newestSeen = Vote.NONE;

    private long firstStartMs = Long.MAX_VALUE;

    EmptyVoter(long sid, Ensemble current, ElectionOptions options, LongFunction<PeerRecord> peers) {
        this.sid = sid;
        this.current = current;
        this.options = options;
        this.peers = peers;
    }

    void configure(Ensemble members) {
        current = members;
    }

    void onCandidacy(Candidacy newCandidacy) {
        candidacy = newCandidacy;
    }

    void onStart(long nowMs) {
        firstStartMs = Math.min(firstStartMs, nowMs);
    }

    void onVote(Vote vote) {
        newestSeen = vote.isAheadOf(newestSeen) ? vote : newestSeen;
    }

    /** True if these rules apply: this server votes with the current epoch 0, and the other voters are not a quorum without it. */
    boolean applies() {
        return candidacy != null && candidacy.currentEpoch() == 0 && !candidacy.blank() && !current.decidesWithout(sid);
    }

    boolean mayDecide(Vote vote, long nowMs) {
        return !applies()
                || current.voters().stream()
                        .filter(voter -> current.mayHaveLastCopy(voter, lost -> lost == sid))
                        .allMatch(voter -> showsNoNewerData(voter, vote) || mayStartWithout(voter, vote, nowMs));
    }

    boolean showsNoNewerData(long voter, Vote vote) {
        Heard message = peers.apply(voter).inElection;
        if (message == null) {
            return false;
        } else if (vote.leader() == sid) {
            return hasNothingNewer(message, candidacy.vote(sid));
        }
        // A report carries the zxid from the election of the voter's leader, and the voter may have logged more since.
        return message.vote().leader() == vote.leader()
                || (peers.apply(voter).report() == null && hasNothingNewer(message, vote));
    }

    private boolean hasNothingNewer(Heard message, Vote candidate) {
        Vote theirs = message.vote();
        boolean cannotLead = message.state() == PeerState.LOOKING && current.isVoterWithoutWeight(theirs.leader());
        return !theirs.isAheadOf(candidate) || (cannotLead && candidate.hasTransactionsOf(theirs));
    }

    /** True if this looks like a first installation under the given leader, and this server has waited long enough for the given voter. */
    boolean mayStartWithout(long voter, Vote leader, long nowMs) {
        boolean isFirst = leader.peerEpoch() == 0 && Zxid.epoch(leader.zxid()) == 0 && !newestSeen.isAheadOf(leader);
        int factor = peers.apply(voter).unreachable ? 1 : REACHABLE_WAIT_FACTOR;
        return isFirst && (nowMs - firstStartMs) / factor >= options.newcomersMs();
    }

    /** Returns a warning if electing the given leader may have lost acknowledged writes; otherwise an empty string. */
    String dataLossWarning(long leader, List<Long> silentVoters) {
        if (!applies() || candidacy.zxid() != 0 || !current.isQuorum(voter -> voter == sid)) {
            return "";
        } else if (leader != sid && newestSeen.zxid() > 0) {
            return "This server is a quorum by itself and has no data. It takes the newest data, that of server "
                    + leader + ". Writes that only this server had acknowledged are lost";
        }
        return silentVoters.isEmpty()
                ? ""
                : "This server has no data and starts a new ensemble by itself, because the voters " + silentVoters
                        + " do not respond. If they have data, stop this server, empty its data directory and start them first";
    }
}
