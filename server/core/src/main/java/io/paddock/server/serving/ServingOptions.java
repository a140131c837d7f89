package io.paddock.server.serving;

/**
 * The settings that decide when a server in an ensemble serves clients.
 *
 * @param leaderServes whether a leader accepts clients
 * @param readOnlyMode whether a server without a quorum serves read-only clients
 */
public record ServingOptions(boolean leaderServes, boolean readOnlyMode, long tickMs) {

    /**
     * The minimum time without a quorum before read-only mode starts. Most elections finish sooner, and each change of mode closes all
     * connections.
     */
    private static final long READ_ONLY_DELAY_MS_MIN = 2_000;

    long readOnlyDelayMs() {
        return Math.max(READ_ONLY_DELAY_MS_MIN, tickMs);
    }
}
