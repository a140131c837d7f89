/**
 * Assembles the client side of a server.
 *
 * <p>{@link ClientService} creates the event loops and, for each serving period, their shards. {@link ClientListeners} opens the
 * ports, {@link ClientLimits} turns the configuration into the shards' limits, and {@link LoopMeter} records the metrics.
 *
 * <p><b>Uses:</b> {@code machine}, {@code settings}, {@code threads}.
 */
package io.paddock.server.runtime.clients;
