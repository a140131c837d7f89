package io.paddock.server.admin.health;

import io.paddock.server.metrics.Family;
import java.util.List;

/** What the health endpoints report about a server. Any thread. */
public interface HealthSource {

    /** The result of a check, with one line of explanation for people. */
    record Status(boolean ok, String text) {}

    /** Fails only if a restart would help. Never blocks. */
    Status liveness();

    /**
     * Whether clients should be sent to this server. Never blocks.
     *
     * @param allowReadOnly a server in read-only mode counts as ready
     */
    Status readiness(boolean allowReadOnly);

    /**
     * May wait for the server's threads.
     *
     * @throws IllegalStateException if they do not answer in time
     */
    List<Family> metrics();
}
