package io.paddock.server.election;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * Restrains a voter that has no history although every quorum needs it, because of weights, groups or an ensemble of two (hazard H19).
 *
 * <p>The other voters cannot elect a leader that would restore this voter, so it must vote although it may have lost its disk. No quorum
 * then protects the acknowledged writes. The best remaining history is on some other voter, so this voter waits for the votes of all voters.
 * It does not lead once a voter has reported transactions. In no round does it choose a leader with less than a voter reported last, because
 * that voter may have failed since.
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
        boolean followsFormerProcess = hasLeader && n.vote().leader() == sid;
        if (!followsFormerProcess && unheard.remove(voter)) {
            lastNewcomerMs = nowMs;
        }
        if (!followsFormerProcess) {
            lastVotes.put(voter, n.vote());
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

    /** Returns the voters that reported a newer history than this vote's. The history of a server that cannot lead does not count. */
    List<Long> votersAheadOf(Vote vote, LongPredicate canLead) {
        return lastVotes.entrySet().stream()
                .filter(last -> canLead.test(last.getValue().leader())
                        && last.getValue().isAheadOf(vote))
                .map(Map.Entry::getKey)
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

    /** @param ahead the result of {@link #votersAheadOf} for this server's vote */
    String obstacle(List<Long> ahead) {
        if (!ahead.isEmpty()) {
            return "this server has no data and every quorum needs it, so it waits for the voters " + ahead
                    + ", which reported newer data than the others (start them, or restart this server to give up that data)";
        }
        return mayLead()
                ? "this server has no data and every quorum needs it, so it waits for the votes of all voters"
                : "this server has no data but the voters " + withData + " do, so it will not lead"
                        + " (if none of them can lead, copy the newest data directory to this server)";
    }
}
