package io.paddock.server.election;

/** The election's state for one peer. Each message field is null until the peer has sent such a message. Owned by the replica thread. */
final class PeerRecord {

    /**
     * The peer's last message. It is kept when an election finishes, because the peer's first message in the next election may arrive late.
     */
    Heard last;

    /** The last message that arrived during the current election, while this server was looking. */
    Heard inElection;

    /** The message that is counted in the current round: either a vote, or a report that the peer leads or follows. */
    Heard inRound;

    /** The last message to which this server has responded. Cleared when this server sends its vote to all voters. */
    Heard responded;

    /** The last vote that arrived while this server could not count it. */
    Heard missed;

    /** The configuration text of the last message. */
    String configuration;

    /** True if the peer's last vote reported that it has no data. */
    boolean hasNoData;

    long lastHeardMs = Long.MIN_VALUE;
    boolean unreachable;

    /** Returns the peer's last message of the current election if it reports that the peer leads or follows; otherwise null. */
    Heard report() {
        PeerState state = inElection == null ? null : inElection.state();
        return state == PeerState.FOLLOWING || state == PeerState.LEADING ? inElection : null;
    }

    /** Whether the peer is looking and has no data to vote with. */
    boolean cannotVote() {
        return inElection != null && inElection.state() == PeerState.LOOKING && hasNoData;
    }
}
