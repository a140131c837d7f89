package io.paddock.server.config.limits;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * The limits on the tree. In each, {@link #OFF} means no limit.
 *
 * @param treeBytes {@link #FROM_HEAP} or a number of bytes
 * @param ephemeralsPerSession {@link #FROM_HEAP} or a count
 */
public record SpaceConfig(long treeBytes, long ephemeralsPerSession, long childrenPerZnode) {

    public static final long OFF = -1;
    public static final long FROM_HEAP = 0;

    public static SpaceConfig read(Settings settings) {
        long children = limit(settings, Keys.MAX_CHILDREN);
        return new SpaceConfig(
                limit(settings, Keys.MAX_TREE_BYTES),
                limit(settings, Keys.MAX_EPHEMERALS),
                children == 0 ? OFF : children);
    }

    private static long limit(Settings settings, Key key) {
        long value = settings.int64(key);
        if (value >= OFF) {
            return value;
        }
        settings.warn(
                settings.find(key),
                key.name() + " is below -1; the default is used",
                "a limit of 1 or more, 0 for the default, or -1 for no limit");
        return 0;
    }
}
