package io.paddock.server.admin;

import java.util.OptionalLong;

/** Moves the leadership and clients away from a server. Implemented by the runtime. Thread-safe; a call blocks for a few seconds at most. */
public interface Maintenance {

    /**
     * The result of a drain.
     *
     * @param transferFailure why the server could not transfer its leadership; null if it did, or was not the leader
     */
    record Drained(int connectionsClosed, String transferFailure) {}

    /** Returns the id of the new leader. Without a successor, the leader chooses the first follower that is ready. */
    long transferLeadership(OptionalLong successor) throws InterruptedException, MaintenanceFailure;

    /** Refuses sessions from now on, transfers the leadership, and closes all client connections. */
    Drained drain() throws InterruptedException, MaintenanceFailure;

    /** Accepts sessions again. */
    void undrain() throws MaintenanceFailure;

    /** Closes this percentage of the client connections, and returns their number. */
    int shed(int percent) throws InterruptedException, MaintenanceFailure;
}
