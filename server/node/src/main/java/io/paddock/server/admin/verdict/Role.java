package io.paddock.server.admin.verdict;

import java.util.Locale;

/** A server's role, as far as the machine that queries the servers can determine it. */
public enum Role {
    LEADER,
    FOLLOWER,
    OBSERVER,
    STANDALONE,
    READ_ONLY,
    NOT_SERVING,
    /** The local server is loading its data, and has not opened its client port yet. */
    STARTING,
    /** The server's port refuses connections, or the leader has no connection to it. */
    DOWN,
    /** The server has not responded. It may be running, but unreachable from the querying machine. */
    UNREACHABLE,
    /** The server's client port is unknown. */
    UNKNOWN;

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', this == READ_ONLY ? '-' : ' ');
    }

    /** Whether the server takes part in writes. */
    public boolean isActive() {
        return this == LEADER || this == FOLLOWER || this == OBSERVER || this == STANDALONE;
    }

    boolean isUncertain() {
        return this == UNREACHABLE || this == UNKNOWN;
    }
}
