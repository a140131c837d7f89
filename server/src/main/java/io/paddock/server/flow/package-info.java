/**
 * Limits on memory and on the flow of requests. {@link MemoryBudget} divides the heap and the direct memory.
 *
 * <p>Deterministic: the JVM's limits are passed in. <b>Uses:</b> no other package.
 */
package io.paddock.server.flow;
