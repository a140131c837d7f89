package io.paddock.server.admin.verdict;

import java.util.Locale;

/** What a server is doing, as far as it can be seen from here. */
public enum Role {
    LEADER,
    FOLLOWER,
    OBSERVER,
    STANDALONE,
    READ_ONLY,
    NOT_SERVING,
    /** The local server is loading its data, and has not opened its client port yet. */
    STARTING,
    /** Its port refuses connections, or the leader has no connection to it. */
    DOWN,
    /** It has not responded. It may be running, out of reach from here. */
    UNREACHABLE,
    /** Its client port is unknown. */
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
