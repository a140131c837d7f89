package io.paddock.server.read;

import java.util.function.BooleanSupplier;

/**
 * Whether a server offers ClickHouse Keeper's extensions.
 *
 * @param multiReadRequestBytesMax the longest multiRead request of a connection that has read a discovery path, if that is above {@code jute.maxbuffer}
 * @param leaderAcceptsWrites decides whether the writes are announced; any thread may ask
 */
public record KeeperOptions(boolean enabled, int multiReadRequestBytesMax, BooleanSupplier leaderAcceptsWrites) {}
