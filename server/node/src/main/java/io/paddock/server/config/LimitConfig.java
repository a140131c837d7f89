package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.limits.ClientConfig;
import io.paddock.server.config.limits.SpaceConfig;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.session.pipeline.RequestThrottleOptions;

/**
 * How much clients may take (server semantics, section 12). Zero or less means no limit where that is said.
 *
 * @param connectionsPerAddressMax per client address; zero or less: no limit
 * @param connectionsMax per port; 0: no limit
 * @param recordBytesMax longest request
 * @param recordExtraBytesMax what the server itself may add to a record that it reads back
 * @param outstandingRequestsMax unanswered requests before the server stops reading
 * @param largeRequestBytes length from which a request is large; -1: none is
 * @param largeRequestsBytesMax sum of the large requests in work
 * @param sessionlessMsMax how long a connection may exist without a session
 * @param shutdownMsMax how long a stop waits for outstanding requests
 */
public record LimitConfig(
        int connectionsPerAddressMax,
        int connectionsMax,
        int recordBytesMax,
        int recordExtraBytesMax,
        int outstandingRequestsMax,
        int largeRequestBytes,
        long largeRequestsBytesMax,
        int sessionlessMsMax,
        ClientConfig clients,
        SpaceConfig space,
        RequestThrottleOptions requestThrottle,
        long shutdownMsMax) {

    static LimitConfig read(Settings settings) {
        int recordBytesMax = settings.int32(Keys.JUTE_MAXBUFFER);
        return new LimitConfig(
                settings.int32(Keys.MAX_CLIENT_CNXNS),
                settings.atLeast(Keys.MAX_CNXNS, 0, "maxCnxns is negative; no limit is set", "0 or more"),
                recordBytesMax,
                settings.int32(Keys.JUTE_EXTRASIZE, recordBytesMax),
                settings.int32(Keys.OUTSTANDING_LIMIT),
                largeRequestBytes(settings),
                largeRequestsBytesMax(settings),
                settings.positive(
                        Keys.SESSIONLESS_TIMEOUT,
                        "sessionlessCnxnTimeout must be positive; the default %s is used",
                        "milliseconds, 1 or more"),
                ClientConfig.read(settings),
                SpaceConfig.read(settings),
                new RequestThrottleOptions(
                        settings.int32(Keys.THROTTLE_REQUESTS),
                        settings.flag(Keys.THROTTLE_DROP_STALE),
                        settings.flag(Keys.STALE_LATENCY),
                        settings.flag(Keys.STALE_CONNECTION),
                        settings.int32(Keys.THROTTLED_OP_WAIT)),
                settings.int64(Keys.THROTTLE_SHUTDOWN));
    }

    private static long largeRequestsBytesMax(Settings settings) {
        long bytes = settings.int64(Keys.LARGE_REQUEST_BYTES);
        if (bytes > 0) {
            return bytes;
        }
        String fallback = Keys.LARGE_REQUEST_BYTES.fallback();
        settings.warn(
                Keys.LARGE_REQUEST_BYTES,
                "largeRequestMaxBytes must be positive; the default " + fallback + " is used",
                "bytes, 1 or more");
        return Long.parseLong(fallback);
    }

    private static int largeRequestBytes(Settings settings) {
        int bytes = settings.int32(Keys.LARGE_REQUEST_THRESHOLD);
        if (bytes > 0 || bytes == -1) {
            return bytes;
        }
        settings.warn(
                Keys.LARGE_REQUEST_THRESHOLD,
                "largeRequestThreshold must be positive or -1; no request counts as large",
                "bytes, 1 or more, or -1");
        return -1;
    }
}
