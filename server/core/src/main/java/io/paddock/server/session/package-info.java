/**
 * The client sessions of one event loop.
 *
 * <p>{@link SessionShard} is the entry point: a transport gives it frames, and it sends responses and events. It assembles the parts in the
 * subpackages. {@link Scheduler} decides when they run and when the tree lock is taken, {@link Handshakes} opens sessions, and {@link Heartbeats} keeps
 * them alive. A shard serves for one {@link Term}. {@link GradualClose} closes connections for a stop, a drain or a shed.
 *
 * <p>Reads are served on the event loop. Writes go to the replica, and their results return in the stream of applied batches. The replica never calls
 * into this package.
 *
 * <p><b>Owner:</b> the event loop. <b>Uses:</b> {@code flow}, {@code read}, {@code replica}, {@code tree}, {@code txn}, {@code watch}. <b>Rules:</b> client
 * protocol, sections 2.5, 3, 5 and 8; server semantics, section 12.
 */
package io.paddock.server.session;
