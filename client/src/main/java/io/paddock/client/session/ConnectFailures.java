package io.paddock.client.session;

import io.paddock.client.ConnectString.Server;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Logs a warning when connection attempts have failed on all servers, at most once in 30 s. One unreachable server among working servers
 * is normal, and causes no warning.
 *
 * <p>Owned by the I/O thread.
 */
final class ConnectFailures {

    private static final long INTERVAL_MS = 30_000;

    private final Consumer<String> log;
    private final Map<Server, String> causes = new LinkedHashMap<>();
    private int attempts;

    /** The time of the last warning, in ms; null before the first warning. */
    private Long warnedMs;

    ConnectFailures(Consumer<String> log) {
        this.log = log;
    }

    void onFailure(Server server, String cause, int serverCount, long nowMs) {
        causes.put(server, server + " (" + cause + ")");
        attempts++;
        if (attempts >= serverCount && (warnedMs == null || nowMs - warnedMs >= INTERVAL_MS)) {
            warnedMs = nowMs;
            log.accept("Cannot connect to " + String.join(", ", causes.values())
                    + ". The client keeps trying; check the connect string and the servers.");
            clear();
        }
    }

    /** Forgets the failures, but not the time of the last warning. */
    void clear() {
        causes.clear();
        attempts = 0;
    }
}
