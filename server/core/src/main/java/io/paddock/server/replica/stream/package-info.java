/**
 * The replica's output to the event loops. Each step appends one {@link Applied} batch of changes and results to the
 * {@link AppliedStream}. {@link RecentChanges} keeps changes for clients that reconnect.
 *
 * <p><b>Owner:</b> the replica thread appends, and the event loops read. <b>Uses:</b> {@code replica.connection}.
 */
package io.paddock.server.replica.stream;
