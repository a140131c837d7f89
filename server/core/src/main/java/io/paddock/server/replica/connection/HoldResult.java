package io.paddock.server.replica.connection;

/**
 * How a hold ended.
 *
 * @param closeReason null if the server serves its connections again; otherwise the server must close all of them at
 *     once
 * @param writesAnswered writes that were found in the new history
 * @param writesForwarded writes that were sent to the former leader, and now again to the new one
 */
public record HoldResult(CloseReason closeReason, long durationMs, int writesAnswered, int writesForwarded) {}
