package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;

/**
 * How long a client may be silent.
 *
 * @param tickMs the base unit of time
 * @param timeoutMsMin lower bound of what is granted to clients
 * @param timeoutMsMax upper bound
 * @param local only the server that a session was opened at knows it
 * @param localUntilEphemeral such a session becomes known to all when it wants an ephemeral
 * @param writesTracked a client can learn after a reconnect what became of its writes
 */
public record SessionConfig(
        int tickMs,
        int timeoutMsMin,
        int timeoutMsMax,
        boolean local,
        boolean localUntilEphemeral,
        boolean writesTracked) {

    static SessionConfig read(Settings settings) {
        int tickMs = settings.int32(Keys.TICK_TIME);
        if (tickMs < 0) {
            tickMs = Integer.parseInt(Keys.TICK_TIME.fallback());
            settings.warn(Keys.TICK_TIME, "tickTime is negative; using " + tickMs, "milliseconds, 1 or more");
        } else if (tickMs == 0) {
            settings.refuse(settings.find(Keys.TICK_TIME), "tickTime is not set", "milliseconds, 1 or more");
        }
        int min = settings.int32(Keys.MIN_SESSION_TIMEOUT);
        int max = settings.int32(Keys.MAX_SESSION_TIMEOUT);
        min = min == -1 ? defaultMsMin(tickMs) : min;
        max = max == -1 ? defaultMsMax(tickMs) : max;
        if (min > max && tickMs > 0) {
            Setting at = settings.find(
                    settings.isSet(Keys.MIN_SESSION_TIMEOUT) ? Keys.MIN_SESSION_TIMEOUT : Keys.MAX_SESSION_TIMEOUT);
            settings.refuse(
                    at,
                    "minSessionTimeout must not be larger than maxSessionTimeout",
                    "a minimum, here " + min + " ms, up to the maximum, here " + max + " ms");
        }
        return new SessionConfig(
                tickMs,
                min,
                max,
                settings.flag(Keys.LOCAL_SESSIONS),
                settings.flag(Keys.LOCAL_SESSIONS_UPGRADE),
                settings.flag(Keys.KEEP_CONNECTIONS));
    }

    static int defaultMsMin(int tickMs) {
        return ticks(tickMs, 2);
    }

    static int defaultMsMax(int tickMs) {
        return ticks(tickMs, 20);
    }

    private static int ticks(int tickMs, int count) {
        return (int) Math.min(Integer.MAX_VALUE, (long) tickMs * count);
    }
}
