/**
 * The replica's view of a client connection: its binding to a session ({@link Attachment}), the transaction that stops the session's older
 * connections from writing ({@link SessionMarker}), the deadline for its responses ({@link ResponseLease}), and the reasons for closing it.
 *
 * <p><b>Owner:</b> the replica thread. The event loops receive the immutable records and read the {@link ResponseLease}. <b>Uses:</b> no
 * other part of {@code replica}.
 */
package io.paddock.server.replica.connection;
