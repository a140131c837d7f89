package io.paddock.server.admin;

import java.util.List;
import java.util.OptionalLong;

/**
 * Moves the leadership and the clients away from a server, so that an operator can work on it, and reloads its settings. Implemented by the runtime. Thread-safe; a
 * call blocks for a few seconds at most.
 */
public interface Maintenance {

    /**
     * The result of {@link #drain}.
     *
     * @param transferFailure why the server could not transfer its leadership; null if it did, or was not the leader
     */
    record Drained(int connectionsClosed, String transferFailure) {}

    /**
     * What a reload has changed on one server, or would change in a dry run.
     *
     * @param needsRestart the names of the changed settings that only a start applies. It has no values, because they may be secrets
     */
    record ReloadReport(List<Change> changes, List<String> needsRestart, List<String> warnings) {

        /**
         * One value that changes.
         *
         * @param key a key of {@code zoo.cfg}, or {@code logger} and a logger's name
         * @param origin where the new value is set: {@code file}, {@code system property} or {@code default}
         * @param replacesJmx true if the old value was set through JMX
         */
        public record Change(String key, String from, String to, String origin, boolean replacesJmx) {}
    }

    /**
     * Transfers the leadership, and returns the id of the new leader. If {@code successor} is empty, the leader chooses the first follower
     * that is ready.
     */
    long transferLeadership(OptionalLong successor) throws InterruptedException, MaintenanceFailure;

    /** Refuses sessions from now on, transfers the leadership, and closes all client connections. */
    Drained drain() throws InterruptedException, MaintenanceFailure;

    /** Accepts sessions again. */
    void undrain() throws MaintenanceFailure;

    /** Closes this percentage of the client connections, and returns the number of closed connections. */
    int shed(int percent) throws InterruptedException, MaintenanceFailure;

    /** Reads {@code zoo.cfg} and {@code logback.xml} again. A dry run changes nothing, and neither does a file with an error. */
    ReloadReport reload(boolean dryRun) throws MaintenanceFailure;
}
