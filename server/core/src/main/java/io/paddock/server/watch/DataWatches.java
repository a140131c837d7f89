package io.paddock.server.watch;

import java.util.Map;

/**
 * The data registry of one table at one moment, for a {@link WatchList}. Immutable.
 *
 * @param pathsBySession the paths that each session watches, as path numbers in {@code paths}; must not be modified
 */
public record DataWatches(WatchedPaths paths, Map<Long, int[]> pathsBySession) {}
