package io.paddock.server.watch;

import java.util.Map;

/**
 * A point-in-time copy of the data, persistent and recursive watches of one {@link WatchTable}, from which a {@link WatchList} is built.
 * Immutable.
 *
 * @param pathsBySession the paths that each session watches, as path numbers in {@code paths}; must not be modified
 */
public record DataWatches(WatchedPaths paths, Map<Long, int[]> pathsBySession) {}
