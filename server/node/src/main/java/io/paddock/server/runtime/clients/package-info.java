/**
 * Assembles the components with which a server serves clients.
 *
 * <p>{@link ClientService} creates the event loops. Whenever the server starts serving, it gives each loop a new shard, which processes the
 * requests of that loop's connections. {@link ClientListeners} opens the ports, {@link ClientLimits} turns the configuration into the
 * shards' limits, and {@link LoopMeter} records the metrics.
 *
 * <p><b>Uses:</b> {@code machine}, {@code settings}, {@code threads}.
 */
package io.paddock.server.runtime.clients;
