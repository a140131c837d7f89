package io.paddock.server.admin.health;

import io.paddock.server.metrics.Family;
import java.util.List;

/** Supplies the data that the health endpoints report about a server. Thread-safe. */
public interface HealthSource {

    /** The result of a check, with a one-line explanation for the operator. */
    record Status(boolean ok, String text) {}

    /** Checks liveness. The check fails only if a restart would help. Never blocks. */
    Status liveness();

    /**
     * Whether clients should be sent to this server. Never blocks.
     *
     * @param allowReadOnly true if a server in read-only mode counts as ready
     */
    Status readiness(boolean allowReadOnly);

    /**
     * Collects the metrics. May wait for the server's threads.
     *
     * @throws IllegalStateException if those threads do not respond in time
     */
    List<Family> metrics();
}
