/**
 * Decides when a server leaves or avoids a leader before the protocol's own timeouts expire. Between two leaders, a server keeps its client
 * connections open. This package also decides when to close them, so that the clients try another server.
 *
 * <p>{@link FailoverPolicy} has the rules. {@link VoterProbe} collects the facts about the other voters. {@link ElectionBackoff} keeps
 * a server that has failed to lead or to follow out of the next election.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code election}, {@code zab}, {@code ensemble}, {@code replica.context}.
 * <b>Rules:</b> hazards H17, H24, H31 and H53, and decision 0018. Only availability depends on this package: leaving a leader and closing a
 * connection are always safe. The exception is that {@link FailoverPolicy} passes on the report of an older leader, which can end a
 * voter's wait for grace periods (decision 0051).
 */
package io.paddock.server.replica.failover;
