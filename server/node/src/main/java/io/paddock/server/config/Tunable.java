package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import java.util.stream.Stream;

/**
 * A setting that an operator may change while the server runs, by a reload or through its JMX attribute (operations, section 12).
 */
public enum Tunable {
    CONNECTIONS_PER_ADDRESS(Keys.MAX_CLIENT_CNXNS, "MaxClientCnxnsPerHost", 0),
    SESSION_TIMEOUT_MIN(Keys.MIN_SESSION_TIMEOUT, "MinSessionTimeout", 1),
    SESSION_TIMEOUT_MAX(Keys.MAX_SESSION_TIMEOUT, "MaxSessionTimeout", 1),
    BATCH_SIZE(Keys.MAX_BATCH_SIZE, "MaxBatchSize", 0),
    LARGE_REQUEST_THRESHOLD(Keys.LARGE_REQUEST_THRESHOLD, "LargeRequestThreshold", -1),
    LARGE_REQUESTS_BYTES(Keys.LARGE_REQUEST_BYTES, "LargeRequestMaxBytes", 1),
    TOKENS(Keys.CONNECTION_TOKENS, "ConnectionMaxTokens", 0),
    TOKEN_FILL_TIME(Keys.CONNECTION_FILL_TIME, "ConnectionTokenFillTime", 1),
    TOKEN_FILL_COUNT(Keys.CONNECTION_FILL_COUNT, "ConnectionTokenFillCount", 0),
    FREEZE_TIME(Keys.CONNECTION_FREEZE, "ConnectionFreezeTime", -1),
    DROP_INCREASE(Keys.CONNECTION_DROP_UP, "ConnectionDropIncrease", Kind.SHARE),
    DROP_DECREASE(Keys.CONNECTION_DROP_DOWN, "ConnectionDropDecrease", Kind.SHARE),
    DECREASE_RATIO(Keys.CONNECTION_DECREASE_RATIO, "ConnectionDecreaseRatio", Kind.SHARE),
    THROTTLE_REQUESTS(Keys.THROTTLE_REQUESTS, "RequestThrottleLimit", 0),
    DROP_STALE(Keys.THROTTLE_DROP_STALE, "RequestThrottleDropStale", Kind.FLAG),
    STALE_WHEN_LATE(Keys.STALE_LATENCY, "RequestStaleLatencyCheck", Kind.FLAG),
    STALE_WHEN_DISCONNECTED(Keys.STALE_CONNECTION, "RequestStaleConnectionCheck", Kind.FLAG),
    THROTTLED_AFTER(Keys.THROTTLED_OP_WAIT, "ThrottledOpWaitTime", 0),
    ADDRESS_RATE(Keys.MAX_ADDRESS_RATE, null, 0),
    IDENTITY_RATE(Keys.MAX_IDENTITY_RATE, null, 0),
    ENFORCE_QUOTA(Keys.ENFORCE_QUOTA, null, Kind.FLAG);

    /** The type of a setting's value. */
    public enum Kind {
        WHOLE_NUMBER,
        SHARE,
        FLAG
    }

    @SuppressWarnings("ImmutableEnumChecker") // A key's list of aliases is immutable.
    private final Key key;

    private final String attribute;
    private final Kind kind;
    private final int minimum;

    Tunable(Key key, String attribute, int minimum) {
        this.key = key;
        this.attribute = attribute;
        this.kind = Kind.WHOLE_NUMBER;
        this.minimum = minimum;
    }

    Tunable(Key key, String attribute, Kind kind) {
        this.key = key;
        this.attribute = attribute;
        this.kind = kind;
        this.minimum = 0;
    }

    /** Whether a reload applies the key, which may be null. */
    public static boolean isReloadable(Key key) {
        return Stream.of(values()).anyMatch(setting -> setting.key.equals(key));
    }

    public Key key() {
        return key;
    }

    /** Returns null if JMX has no attribute for the setting. */
    public String attribute() {
        return attribute;
    }

    public Kind kind() {
        return kind;
    }

    boolean takes(Object value) {
        return switch (kind) {
            case WHOLE_NUMBER -> value instanceof Integer number && number >= minimum;
            case SHARE -> value instanceof Double share && share >= 0 && share <= 1;
            case FLAG -> value instanceof Boolean;
        };
    }

    String expected() {
        return switch (kind) {
            case WHOLE_NUMBER -> "an int, " + minimum + " or more";
            case SHARE -> "a double from 0 to 1";
            case FLAG -> "a boolean";
        };
    }

    Object configured(ServerConfig config) {
        return switch (this) {
            case CONNECTIONS_PER_ADDRESS -> config.limits().connectionsPerAddressMax();
            case SESSION_TIMEOUT_MIN -> config.sessions().timeoutMsMin();
            case SESSION_TIMEOUT_MAX -> config.sessions().timeoutMsMax();
            case BATCH_SIZE -> config.storage().batchTxnsMax();
            case LARGE_REQUEST_THRESHOLD -> config.limits().largeRequestBytes();
            case LARGE_REQUESTS_BYTES -> config.limits().largeRequestsBytesMax();
            case TOKENS -> config.connectionThrottle().tokens();
            case TOKEN_FILL_TIME -> config.connectionThrottle().fillMs();
            case TOKEN_FILL_COUNT -> config.connectionThrottle().fillTokens();
            case FREEZE_TIME -> config.connectionThrottle().freezeMs();
            case DROP_INCREASE -> config.connectionThrottle().dropIncrease();
            case DROP_DECREASE -> config.connectionThrottle().dropDecrease();
            case DECREASE_RATIO -> config.connectionThrottle().decreaseRatio();
            case THROTTLE_REQUESTS -> config.limits().requestThrottle().requestsMax();
            case DROP_STALE -> config.limits().requestThrottle().dropStale();
            case STALE_WHEN_LATE -> config.limits().requestThrottle().staleWhenLate();
            case STALE_WHEN_DISCONNECTED -> config.limits().requestThrottle().staleWhenDisconnected();
            case THROTTLED_AFTER -> config.limits().requestThrottle().throttledAfterMs();
            case ADDRESS_RATE -> Math.max(0, config.limits().clients().requestsPerSecondPerAddress());
            case IDENTITY_RATE -> Math.max(0, config.limits().clients().requestsPerSecondPerIdentity());
            case ENFORCE_QUOTA -> config.features().enforceQuota();
        };
    }
}
