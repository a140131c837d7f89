package io.paddock.server.election;

/**
 * What a peer stands for when it begins to look.
 *
 * @param kind whether it may lead
 * @param zxid the end of its log on disk; -1 if it may have lost its data
 * @param currentEpoch durable
 * @param electedInVain whether this server was elected and got no quorum of followers, since it last served
 */
public record Candidacy(Kind kind, long zxid, long currentEpoch, boolean electedInVain) {

    /** A voter with an empty data directory, that may be new. */
    public static final Candidacy FRESH = new Candidacy(Kind.VOTER, -1, Vote.NO_EPOCH);

    /** What {@link #FRESH} becomes on a server that has recorded that it had data. */
    static final Candidacy EMPTIED = new Candidacy(Kind.VOTER, -1, Vote.LOST_EPOCH);

    public enum Kind {
        VOTER,
        /**
         * Votes, and does not lead: it is a voter among the members that are proposed, and those who have not heard of them would
         * not follow it.
         */
        SUPPORTER,
        /** Follows without a vote. */
        OBSERVER,
        /** A participant that the configuration does not name: it follows, and its acknowledgements count nowhere. */
        STRANGER
    }

    public Candidacy(Kind kind, long zxid, long currentEpoch) {
        this(kind, zxid, currentEpoch, false);
    }

    /** Without data, as far as anybody can tell: acknowledgements may have been forgotten (hazard H19). */
    public boolean blank() {
        return zxid == -1;
    }

    /** Whether what it says is counted. */
    boolean votes() {
        return kind == Kind.VOTER || kind == Kind.SUPPORTER;
    }

    Vote vote(long sid) {
        return kind == Kind.VOTER ? new Vote(sid, zxid, currentEpoch) : Vote.NONE;
    }
}
