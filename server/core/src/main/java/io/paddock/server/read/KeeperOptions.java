package io.paddock.server.read;

import java.util.function.BooleanSupplier;

/**
 * Whether a server offers ClickHouse Keeper's extensions.
 *
 * @param multiReadRequestBytesMax the size limit for multiRead requests from a client that has asked for the server's Keeper features;
 *     applies only if it exceeds {@code jute.maxbuffer}
 * @param leaderAcceptsWrites decides whether the server advertises Keeper's write operations; any thread may call it
 */
public record KeeperOptions(boolean enabled, int multiReadRequestBytesMax, BooleanSupplier leaderAcceptsWrites) {}
