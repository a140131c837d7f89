package io.paddock.server.config;

/**
 * A setting that an operator may change while the server runs, with its JMX attribute name (operations, section 12).
 */
public enum Tunable {
    CONNECTIONS_PER_ADDRESS("MaxClientCnxnsPerHost", 0),
    SESSION_TIMEOUT_MIN("MinSessionTimeout", 1),
    SESSION_TIMEOUT_MAX("MaxSessionTimeout", 1),
    BATCH_SIZE("MaxBatchSize", 0),
    LARGE_REQUEST_THRESHOLD("LargeRequestThreshold", -1),
    LARGE_REQUESTS_BYTES("LargeRequestMaxBytes", 1),
    TOKENS("ConnectionMaxTokens", 0),
    TOKEN_FILL_TIME("ConnectionTokenFillTime", 1),
    TOKEN_FILL_COUNT("ConnectionTokenFillCount", 0),
    FREEZE_TIME("ConnectionFreezeTime", -1),
    DROP_INCREASE("ConnectionDropIncrease", Kind.SHARE),
    DROP_DECREASE("ConnectionDropDecrease", Kind.SHARE),
    DECREASE_RATIO("ConnectionDecreaseRatio", Kind.SHARE),
    THROTTLE_REQUESTS("RequestThrottleLimit", 0),
    DROP_STALE("RequestThrottleDropStale", Kind.FLAG),
    STALE_WHEN_LATE("RequestStaleLatencyCheck", Kind.FLAG),
    STALE_WHEN_DISCONNECTED("RequestStaleConnectionCheck", Kind.FLAG),
    THROTTLED_AFTER("ThrottledOpWaitTime", 0);

    /** The type of a setting's value. */
    public enum Kind {
        WHOLE_NUMBER,
        SHARE,
        FLAG
    }

    private final String attribute;
    private final Kind kind;
    private final int minimum;

    Tunable(String attribute, int minimum) {
        this.attribute = attribute;
        this.kind = Kind.WHOLE_NUMBER;
        this.minimum = minimum;
    }

    Tunable(String attribute, Kind kind) {
        this.attribute = attribute;
        this.kind = kind;
        this.minimum = 0;
    }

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
        };
    }
}
