package io.paddock.server.election;

/**
 * The status that a server adds to its election notifications. A follower or observer reports whether it has contact with its leader, and a
 * leader reports whether it has contact with a quorum. The ordinals are sent on the wire: do not reorder.
 */
public enum LeaderContact {
    /** The sender is looking, is a leader without a quorum, or runs ZooKeeper. */
    UNKNOWN,
    /** The sender's clients can write. */
    WORKS,
    /**
     * The sender receives nothing from its leader, but is not ready to leave the leader yet. A voter that waits for its grace periods to end
     * before it follows an older leader also sends this to that leader, instead of {@link #JOINING}, so that the leader responds once it serves.
     */
    SILENT,
    /** The sender receives nothing from its leader, and is ready to leave the leader if a quorum does the same. */
    READY_TO_LEAVE,
    /** The sender has chosen a leader, perhaps itself, and does not serve yet. */
    JOINING;

    private static final LeaderContact[] BY_CODE = values();

    /** True if the sender suspects that its leader has failed. The receiver should then respond with its own status. */
    public boolean isSuspicion() {
        return this == SILENT || this == READY_TO_LEAVE;
    }

    @SuppressWarnings("EnumOrdinal") // See the class comment.
    int code() {
        return ordinal();
    }

    static LeaderContact of(int code) {
        return code >= 0 && code < BY_CODE.length ? BY_CODE[code] : UNKNOWN;
    }
}
