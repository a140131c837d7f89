/**
 * The requests of this server's clients, from their submission to their result.
 *
 * <p>{@link PendingRequests} and {@link Attachments} are kept across role changes, so that connections survive a leader change.
 * {@link Serving} passes requests to the current role.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code replica.sessions} and the packages below it, and {@code zab}.
 */
package io.paddock.server.replica.requests;
