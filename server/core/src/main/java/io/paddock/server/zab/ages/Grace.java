package io.paddock.server.zab.ages;

/**
 * The lengths that follow from a session's <em>grace period</em> (decision 0051). For that long after the last confirmed activity, a server
 * that may be cut off keeps responding to the client. Without a grant from its leader, the server responds for only a third of the timeout.
 */
public final class Grace {

    /** Outlasts an idle client's ping interval plus a TCP stall of some seconds. It is part of the protocol, so it cannot be a setting. */
    private static final long FLOOR_MS = 5_000;

    /** The highest value of {@link #extraMs}. */
    public static final long EXTRA_MS_MAX = extraMs(FLOOR_MS);

    private Grace() {}

    public static long periodMs(long timeoutMs) {
        return Math.max(timeoutMs / 3, Math.min(timeoutMs, FLOOR_MS));
    }

    /** Returns for how long beyond the timeout a client may trust its session because of the grace period. */
    public static long extraMs(long timeoutMs) {
        return periodMs(timeoutMs) - timeoutMs / 3;
    }
}
