package io.paddock.server.config.limits;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * The limits on the clients of one server. In each, {@link SpaceConfig#OFF} means no limit.
 *
 * @param stateBytes for connections and watches: {@link SpaceConfig#FROM_HEAP} or a number of bytes
 */
public record ClientConfig(
        long stateBytes, long watchesPerSession, long requestsPerSecondPerAddress, long requestsPerSecondPerIdentity) {

    public static ClientConfig read(Settings settings) {
        return new ClientConfig(
                SpaceConfig.limit(settings, Keys.MAX_CLIENT_STATE_BYTES),
                optional(settings, Keys.MAX_WATCHES),
                optional(settings, Keys.MAX_ADDRESS_RATE),
                optional(settings, Keys.MAX_IDENTITY_RATE));
    }

    private static long optional(Settings settings, Key key) {
        long value = SpaceConfig.limit(settings, key);
        return value == 0 ? SpaceConfig.OFF : value;
    }
}
