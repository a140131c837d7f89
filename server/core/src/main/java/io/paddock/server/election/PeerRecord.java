package io.paddock.server.election;

/** The election's state for one peer. Each message field is null until the peer has sent such a message. Owned by the replica thread. */
final class PeerRecord {

    /** The last message. It outlives the election, because the next message may be late. */
    Heard last;

    /** The last message that arrived during the current election, while this server was looking. */
    Heard inElection;

    /** The vote or report that counts in the current round. */
    Heard inRound;

    /** The last message that got a response, since this server last sent its vote to all voters. */
    Heard responded;

    /** The last vote that arrived while this server could not count it. */
    Heard missed;

    /** The configuration text of the last message. */
    String configuration;

    /** True if the peer's last vote reported that it has no data. */
    boolean hasNoData;

    long lastHeardMs = Long.MIN_VALUE;
    boolean unreachable;

    /** Returns the peer's report that it leads or follows, from any round of the current election, or null. */
    Heard report() {
        PeerState state = inElection == null ? null : inElection.state();
        return state == PeerState.FOLLOWING || state == PeerState.LEADING ? inElection : null;
    }

    /** Whether the peer is looking and has no data to vote with. */
    boolean cannotVote() {
        return inElection != null && inElection.state() == PeerState.LOOKING && hasNoData;
    }
}
