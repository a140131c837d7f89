package io.paddock.server.watch;

import java.util.Map;

/**
 * The data registry of one table at one moment, for a {@link WatchList}. Immutable.
 *
 * @param pathsBySession as numbers of {@code paths}; not to be changed
 */
public record DataWatches(WatchedPaths paths, Map<Long, int[]> pathsBySession) {}
