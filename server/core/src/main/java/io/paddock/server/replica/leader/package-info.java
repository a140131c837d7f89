/**
 * What only a leader does with requests. {@link Sequencer} gives each write its place and proposes it. It also expires
 * sessions, and deletes empty containers and expired TTL znodes.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code replica.requests} and the packages below it, and {@code
 * zab}.
 */
package io.paddock.server.replica.leader;
