/**
 * The thread that owns the replica, and the classes with which threads hand over work, wait, and share mutable data.
 *
 * <p>{@link ReplicaThread} feeds inputs to the replica in a loop. {@link Mailbox} queues a thread's work, {@link WaitStrategy} decides how
 * the thread waits for more, and {@link TreeReadWriteLock} keeps the tree from changing while other threads read it. <b>Uses:</b> no other
 * subpackage of {@code runtime}.
 *
 * <p>With {@link InlineSteps}, an event loop or the log thread runs a step of an idle standalone replica.
 */
package io.paddock.server.runtime.threads;
