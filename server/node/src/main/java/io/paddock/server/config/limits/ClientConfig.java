package io.paddock.server.config.limits;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Settings;

/**
 * The limits on the clients of one server. In each, {@link SpaceConfig#OFF} means no limit.
 *
 * @param stateBytes the heap limit for connections and watches: {@link SpaceConfig#FROM_HEAP} or a number of bytes
 * @param journalBytes the size of the session journal, which always has a limit; 0 disables the journal
 * @param multiReadOps zero or less means no limit, as for {@code multiReadBytes}
 */
public record ClientConfig(
        long stateBytes,
        long watchesPerSession,
        long requestsPerSecondPerAddress,
        long requestsPerSecondPerIdentity,
        long journalBytes,
        int multiReadOps,
        long multiReadBytes) {

    /** With a smaller journal, the longest event would not fit into one journal file. */
    private static final long JOURNAL_BYTES_MIN = 1 << 20;

    /**
     * ZooKeeper's default. It applies only if the key is set to something that is not a number, because the operator then evidently
     * wants a limit.
     */
    private static final int ZOOKEEPER_MULTI_READ_OPS = 1_000;

    private static final long ZOOKEEPER_MULTI_READ_BYTES = 64 << 20;

    public static ClientConfig read(Settings settings) {
        return new ClientConfig(
                SpaceConfig.limit(settings, Keys.MAX_CLIENT_STATE_BYTES),
                optional(settings, Keys.MAX_WATCHES),
                optional(settings, Keys.MAX_ADDRESS_RATE),
                optional(settings, Keys.MAX_IDENTITY_RATE),
                journalBytes(settings),
                settings.isSet(Keys.MULTI_READ_OPS) ? settings.int32(Keys.MULTI_READ_OPS, ZOOKEEPER_MULTI_READ_OPS) : 0,
                settings.isSet(Keys.MULTI_READ_BYTES)
                        ? settings.int64(Keys.MULTI_READ_BYTES, ZOOKEEPER_MULTI_READ_BYTES)
                        : 0);
    }

    private static long journalBytes(Settings settings) {
        Key key = Keys.SESSION_JOURNAL_BYTES;
        long bytes = settings.int64(key);
        if (bytes == 0 || bytes >= JOURNAL_BYTES_MIN) {
            return bytes;
        }
        settings.warn(
                key,
                key.name() + " is too small; using " + JOURNAL_BYTES_MIN,
                JOURNAL_BYTES_MIN + " or more, or 0 to disable the session journal");
        return JOURNAL_BYTES_MIN;
    }

    private static long optional(Settings settings, Key key) {
        long value = SpaceConfig.limit(settings, key);
        return value == 0 ? SpaceConfig.OFF : value;
    }
}
