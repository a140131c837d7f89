package io.paddock.server.config;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The current value of each {@link Tunable}: the configured value, unless an operator has changed it since the start.
 * Immutable.
 */
public final class Tuning {

    private final ServerConfig config;
    private final Map<Tunable, Object> changed = new EnumMap<>(Tunable.class);

    /** As at the start. */
    public Tuning(ServerConfig config) {
        this.config = config;
    }

    /** The same with one other value. Throws {@link IllegalArgumentException}, which says what was expected. */
    public Tuning with(Tunable setting, Object wanted) {
        Object value = Objects.equals(wanted, -1) ? meaningOfMinusOne(setting) : wanted;
        if (!setting.takes(value)) {
            throw refusal(setting, wanted, setting.expected());
        }
        Tuning next = new Tuning(config);
        next.changed.putAll(changed);
        next.changed.put(setting, value);
        int min = next.int32(Tunable.SESSION_TIMEOUT_MIN);
        int max = next.int32(Tunable.SESSION_TIMEOUT_MAX);
        if (min > max) {
            throw refusal(
                    setting,
                    wanted,
                    "a minimum, here " + min + " ms, up to the maximum, here " + max + " ms. Set the other one first");
        }
        return next;
    }

    /** For the bounds of session timeouts it asks for the default, as in {@code zoo.cfg}. */
    private int meaningOfMinusOne(Tunable setting) {
        return switch (setting) {
            case SESSION_TIMEOUT_MIN ->
                SessionConfig.defaultMsMin(config.sessions().tickMs());
            case SESSION_TIMEOUT_MAX ->
                SessionConfig.defaultMsMax(config.sessions().tickMs());
            default -> -1;
        };
    }

    private static IllegalArgumentException refusal(Tunable setting, Object value, String expected) {
        return new IllegalArgumentException(
                setting.attribute() + " cannot be " + value + ": expected " + expected + ".");
    }

    private Object value(Tunable setting) {
        return changed.getOrDefault(setting, setting.configured(config));
    }

    public long int64(Tunable setting) {
        return ((Number) value(setting)).longValue();
    }

    /** The largest that there is, if the configuration says more. */
    public int int32(Tunable setting) {
        return (int) Math.min(Integer.MAX_VALUE, int64(setting));
    }

    public double share(Tunable setting) {
        return (Double) value(setting);
    }

    public boolean flag(Tunable setting) {
        return (Boolean) value(setting);
    }

    public ConnectionThrottleConfig connectionThrottle() {
        ConnectionThrottleConfig begun = config.connectionThrottle();
        return new ConnectionThrottleConfig(
                int32(Tunable.TOKENS),
                int32(Tunable.TOKEN_FILL_TIME),
                int32(Tunable.TOKEN_FILL_COUNT),
                int32(Tunable.FREEZE_TIME),
                share(Tunable.DROP_INCREASE),
                share(Tunable.DROP_DECREASE),
                share(Tunable.DECREASE_RATIO),
                begun.weighted(),
                begun.globalWeight(),
                begun.renewWeight(),
                begun.localWeight());
    }
}
