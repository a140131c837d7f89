package io.paddock.server.watch;

import java.util.Map;

/** The data registry of one table at one moment, for a {@link WatchList}. Immutable. */
public final class DataWatches {

    private final WatchedPaths paths;
    private final Map<Long, int[]> pathsBySession;

    DataWatches(WatchedPaths paths, Map<Long, int[]> pathsBySession) {
        this.paths = paths;
        this.pathsBySession = pathsBySession;
    }

    WatchedPaths paths() {
        return paths;
    }

    /** As numbers of {@link #paths}. Not to be changed. */
    Map<Long, int[]> pathsBySession() {
        return pathsBySession;
    }
}
