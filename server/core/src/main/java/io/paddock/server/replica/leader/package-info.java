/**
 * Request processing on the leader. {@link Sequencer} orders the writes and proposes them. It also expires sessions,
 * and deletes empty containers and expired TTL znodes.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code replica.requests} and the packages below it, and
 * {@code zab}.
 */
package io.paddock.server.replica.leader;
