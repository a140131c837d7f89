package io.paddock.server.election;

/** What a server says about its contact with the leader, or a leader about its contact with a quorum. The order is the wire format. */
public enum LeaderContact {
    /** The sender is looking, is a leader without a quorum, or runs ZooKeeper or an earlier release. */
    UNKNOWN,
    /** The sender's clients can write. */
    WORKS,
    /** The sender hears nothing from its leader, and would not leave it yet. */
    SILENT,
    /** The sender hears nothing from its leader, and would leave it together with a quorum. */
    READY_TO_LEAVE,
    /** The sender has chosen a leader, perhaps itself, and does not serve yet. */
    JOINING;

    private static final LeaderContact[] BY_CODE = values();

    /** Whether the sender wants to know the receiver's contact. */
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
