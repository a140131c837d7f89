package io.paddock.server.election;

import io.paddock.server.ensemble.Quorums;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Whether the voters begin a new ensemble. A voter whose directory is empty cannot tell whether it is new, or was given an empty
 * disk in place of one with what it had acknowledged and promised (hazard H19). It goes by what the others have: it begins with
 * them if none has anything, and as long as one has data, or a leader, it has no vote and gets everything from whom they elect.
 *
 * <p>A voter that is not heard may be the one with the data. It is waited for a while, and not for ever: two of three new
 * servers serve, as they always did.
 *
 * <p>The first that is heard of a voter may be old: a new connection begins with what was said last (specification, quorum
 * protocol 4.5), and that may be what was said when the ensemble began. So all are given the time to answer.
 *
 * <p>Owned by the replica thread.
 */
final class NewEnsemble {

    private static final long NEVER = -1;

    private final long sid;
    private final Quorums inForce;
    private final long waitMs;
    private final long answerMs;
    /** Each other voter's last message in this election, or null. */
    private final LongFunction<Heard> messages;
    /** Since when those that have nothing are a quorum, and nobody has anything. */
    private long quorumSinceMs = NEVER;
    /** When the last of those that are heard was first heard. Its first word may be what it said long ago. */
    private long newsSinceMs = NEVER;

    /**
     * @param waitMs for those that are not heard
     * @param answerMs what those that are heard may take to answer
     */
    NewEnsemble(long sid, Quorums inForce, long waitMs, long answerMs, LongFunction<Heard> messages) {
        this.messages = messages;
        this.sid = sid;
        this.inForce = inForce;
        this.waitMs = waitMs;
        this.answerMs = answerMs;
    }

    void onHeard(boolean isFirstMessage, long nowMs) {
        if (isFirstMessage) {
            newsSinceMs = nowMs;
        }
        if (!allHeardHaveNothing() || !inForce.isQuorum(this::hasNothing)) {
            quorumSinceMs = NEVER;
        } else if (quorumSinceMs == NEVER) {
            quorumSinceMs = nowMs;
        }
    }

    private boolean allHeardHaveNothing() {
        return inForce.voters().stream().allMatch(voter -> messages.apply(voter) == null || hasNothing(voter));
    }

    private boolean hasNothing(long voter) {
        Heard message = messages.apply(voter);
        if (message == null || message.state() != PeerState.LOOKING) {
            return voter == sid;
        }
        // No server votes for a candidate that has less than itself.
        Vote vote = message.vote();
        return vote.isOfFresh() || (vote.zxid() == 0 && vote.peerEpoch() == 0);
    }

    boolean begins(long nowMs) {
        return quorumSinceMs != NEVER
                && nowMs - Math.max(quorumSinceMs, newsSinceMs) >= answerMs
                && (unheard().isEmpty() || nowMs - quorumSinceMs >= waitMs);
    }

    List<Long> unheard() {
        List<Long> unheard = new ArrayList<>(inForce.voters());
        unheard.removeIf(voter -> voter == sid || messages.apply(voter) != null);
        return unheard;
    }

    String obstacle() {
        return allHeardHaveNothing()
                ? "this server has no data, and votes only after the others report that they have none either"
                : "this server has no data but others do, so it waits for them to elect a leader"
                        + " (if they cannot, see docs/runbooks/no-quorum.md)";
    }
}
