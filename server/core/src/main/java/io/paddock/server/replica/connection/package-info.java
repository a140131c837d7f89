/**
 * A client connection as the replica sees it: its claim to a session ({@link Attachment}), the marker that fences its
 * predecessor, its lease, and why it ends.
 *
 * <p><b>Owner:</b> the replica thread. The event loops receive the immutable records and read the {@link
 * ResponseLease}. <b>Uses:</b> no other part of {@code replica}.
 */
package io.paddock.server.replica.connection;
