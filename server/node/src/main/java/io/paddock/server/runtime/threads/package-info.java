/**
 * The threads room: the thread that owns the replica, and what threads have in common: how they hand work to each
 * other, how they wait, and the gate, by which they share mutable data.
 *
 * <p>{@link ReplicaThread} runs the steps of the replica's driver; {@link Mailbox} is what a thread is asked to do, {@link WaitStrategy} how
 * it waits for more, {@link TreeGate} keeps the tree still for those who read it. <b>Uses:</b> no other part of the
 * runtime room.
 *
 * <p>With {@link InlineSteps}, an event loop or the log thread runs a step of an idle standalone replica.
 */
package io.paddock.server.runtime.threads;
