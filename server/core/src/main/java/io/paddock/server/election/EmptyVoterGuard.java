package io.paddock.server.election;

import io.paddock.server.ensemble.Quorums;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * Restrains a voter that has never completed a synchronization although every quorum needs it (hazard H19). Weights, groups or an ensemble
 * of two can make a voter indispensable.
 *
 * <p>The other voters cannot elect a leader that would restore this voter, so it must vote although it may have lost its disk. No quorum
 * then protects the acknowledged writes. The best remaining history is on some other voter, so this voter waits for the votes of all voters.
 * While its tree is empty, it does not lead once a voter has reported transactions. It elects no leader whose history is older than a
 * voter's last vote, because that voter may have failed since.
 *
 * <p>Owned by the replica thread.
 */
final class EmptyVoterGuard {

    /**
     * A voter that accepts connections exists, and gets this many times the usual wait to respond. It may be unable to resolve this server's
     * new address until a DNS cache expires.
     */
    private static final int REACHABLE_WAIT_FACTOR = 24;

    private final long sid;
    private final ElectionOptions options;
    private final long startedMs;
    private final TreeSet<Long> unheard;
    private final TreeSet<Long> withData = new TreeSet<>();

    /** Only the last vote of a voter counts, because the history that an earlier vote names may no longer exist. */
    private final TreeMap<Long, Vote> lastVotes = new TreeMap<>();

    /** When the last voter sent its first message. A first message may be stale, so the voter gets time to send another. */
    private long lastNewcomerMs;

    EmptyVoterGuard(long sid, List<Long> voters, ElectionOptions options, long nowMs) {
        this.sid = sid;
        this.options = options;
        this.startedMs = nowMs;
        this.lastNewcomerMs = nowMs;
        this.unheard = new TreeSet<>(voters);
        unheard.remove(sid);
    }

    /** A voter that has a leader reports the zxid of that leader's election, which says nothing about the voter's present history. */
    void onHeard(long voter, Notification n, long nowMs) {
        boolean hasLeader = n.state() != PeerState.LOOKING;
        Vote vote = n.vote();
        boolean namesFormerProcess = vote.leader() == sid && (hasLeader || vote.peerEpoch() > 0);
        if (!namesFormerProcess) {
            if (unheard.remove(voter)) {
                lastNewcomerMs = nowMs;
            }
            // An established leader may have more of its epoch than any other server. Until then, it repeats its vote.
            boolean mayBeEstablished = vote.peerEpoch() > 0 && !vote.equals(lastVotes.get(voter));
            boolean leads = n.state() == PeerState.LEADING && mayBeEstablished;
            lastVotes.put(voter, leads ? new Vote(voter, Long.MAX_VALUE, vote.peerEpoch()) : vote);
        }
        if (n.vote().zxid() > 0 || (hasLeader && n.vote().peerEpoch() > 0)) {
            withData.add(voter);
        }
    }

    boolean mayDecide(LongPredicate isUnreachable, long nowMs) {
        int factor = unheard.stream().allMatch(isUnreachable::test) ? 1 : REACHABLE_WAIT_FACTOR;
        return nowMs - lastNewcomerMs >= options.finalizeWaitMs()
                && (unheard.isEmpty() || (nowMs - startedMs) / factor >= options.newcomersMs());
    }

    /** Returns the other candidates that may have a newer history than this vote's. A server without weight cannot lead, and does not count. */
    List<Long> candidatesAheadOf(Vote vote, Quorums deciders) {
        return lastVotes.keySet().stream()
                .filter(deciders::isVoter)
                .map(lastVotes::get)
                .filter(last ->
                        last.leader() != vote.leader() && deciders.weight(last.leader()) > 0 && last.isAheadOf(vote))
                .map(Vote::leader)
                .distinct()
                .toList();
    }

    boolean mayLead() {
        return withData.isEmpty();
    }

    /** Returns what this server's decision may have cost if it is a quorum alone, or an empty string. */
    String warning() {
        if (!mayLead()) {
            return "This server is a quorum by itself and has no data. It takes the newest data of the voters "
                    + withData + ". Writes that only this server had acknowledged are lost";
        }
        return unheard.isEmpty()
                ? ""
                : "This server has no data and starts a new ensemble by itself, because the voters " + unheard
                        + " do not respond. If they have data, stop this server, empty its data directory and start them first";
    }

    /** @param ahead the result of {@link #candidatesAheadOf} for this server's vote */
    String obstacle(List<Long> ahead, boolean hasData) {
        if (!ahead.isEmpty()) {
            return "this server may have lost data and every quorum needs it, so it waits for the servers " + ahead
                    + ", which may have newer data than the others (start them, or restart this server to give up that data)";
        }
        if (hasData) {
            return "this server has never completed a synchronization and every quorum needs it, so it waits for the votes of all voters";
        }
        return mayLead()
                ? "this server has no data and every quorum needs it, so it waits for the votes of all voters"
                : "this server has no data but the voters " + withData + " do, so it will not lead"
                        + " (if none of them can lead, copy the newest data directory to this server)";
    }
}
