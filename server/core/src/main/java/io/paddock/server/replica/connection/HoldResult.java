package io.paddock.server.replica.connection;

/**
 * The result of a hold, the period in which a server keeps its client connections open during a leader change.
 *
 * @param closeReason null if the server serves its connections again; otherwise the server must close all of them at once
 * @param writesAnswered the number of pending writes that the new leader's history already contained
 * @param writesForwarded the number of writes that had been sent to the former leader, and were sent again to the new leader
 */
public record HoldResult(CloseReason closeReason, long durationMs, int writesAnswered, int writesForwarded) {}
