package io.paddock.server.runtime.member;

import io.paddock.server.config.ServerConfig;
import java.util.concurrent.TimeUnit;

/**
 * When a member that finds no quorum begins to serve those who only read (server semantics, section 10): not at once, since most
 * elections are over before, and each change ends all connections.
 *
 * <p>Owned by the replica thread.
 */
final class ReadOnlyDelay {

    private static final long DELAY_MS_MIN = 2_000;

    private final boolean enabled;
    private final long delayNanos;
    private long sinceNanos;

    ReadOnlyDelay(ServerConfig config, long nowNanos) {
        this.enabled = config.features().readOnlyMode();
        this.delayNanos = TimeUnit.MILLISECONDS.toNanos(
                Math.max(DELAY_MS_MIN, config.sessions().tickMs()));
        this.sinceNanos = nowNanos;
    }

    /** From now on there is no quorum. */
    void begin(long nowNanos) {
        sinceNanos = nowNanos;
    }

    boolean isOver(long nowNanos) {
        return enabled && nowNanos - sinceNanos > delayNanos;
    }
}
