package io.paddock.server.config.limits;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * The settings for ClickHouse Keeper's protocol extensions.
 *
 * @param multiReadBytesMax the longest multiRead request of a client that uses them; 0 derives it from the heap
 */
public record KeeperConfig(boolean enabled, int multiReadBytesMax) {

    public static KeeperConfig read(Settings settings) {
        int bytes = settings.atLeast(
                Keys.KEEPER_MULTI_READ_BYTES,
                0,
                "keeperMultiReadMaxBytes is negative; the default is used",
                "a number of bytes, or 0 for the default");
        return new KeeperConfig(settings.flag(Keys.KEEPER_EXTENSIONS), bytes);
    }
}
