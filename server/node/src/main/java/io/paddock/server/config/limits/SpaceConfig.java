package io.paddock.server.config.limits;

import io.paddock.common.ErrorCode;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * The limits on the tree. In each, {@link #OFF} means no limit.
 *
 * @param treeBytes {@link #FROM_HEAP} or a number of bytes
 * @param ephemeralsPerSession {@link #FROM_HEAP} or a count
 * @param error the error code of a refused request
 * @param diskReserveBytes the free disk space below which growth is refused; 0 derives it from the tree
 */
public record SpaceConfig(
        long treeBytes, long ephemeralsPerSession, long childrenPerZnode, ErrorCode error, long diskReserveBytes) {

    public static final long OFF = -1;
    public static final long FROM_HEAP = 0;

    public static SpaceConfig read(Settings settings) {
        long children = limit(settings, Keys.MAX_CHILDREN);
        return new SpaceConfig(
                limit(settings, Keys.MAX_TREE_BYTES),
                limit(settings, Keys.MAX_EPHEMERALS),
                children == 0 ? OFF : children,
                error(settings),
                limit(settings, Keys.DISK_RESERVE));
    }

    /** The default is an error that every client knows (decision 0033). Several clients crash or hang on QuotaExceeded. */
    private static ErrorCode error(Settings settings) {
        String name = settings.text(Keys.SPACE_LIMIT_ERROR);
        if (name.equalsIgnoreCase("BadArguments")) {
            return ErrorCode.BAD_ARGUMENTS;
        } else if (name.equalsIgnoreCase("QuotaExceeded")) {
            return ErrorCode.QUOTA_EXCEEDED;
        } else if (!name.equalsIgnoreCase("APIError")) {
            settings.warn(
                    Keys.SPACE_LIMIT_ERROR,
                    "This error is not supported; using APIError",
                    "APIError, QuotaExceeded or BadArguments");
        }
        return ErrorCode.API_ERROR;
    }

    static long limit(Settings settings, Key key) {
        long value = settings.int64(key);
        if (value >= OFF) {
            return value;
        }
        settings.warn(
                key,
                key.name() + " is below -1; the default is used",
                "a limit of 1 or more, 0 for the default, or -1 for no limit");
        return 0;
    }
}
