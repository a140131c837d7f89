package io.paddock.server.config;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The current value of each {@link Tunable}: the value of the start or the last reload, unless JMX has changed it since.
 * Immutable.
 */
public final class Tuning {

    private final ServerConfig config;
    private final Map<Tunable, Object> configured = new EnumMap<>(Tunable.class);
    private final Map<Tunable, Object> changed = new EnumMap<>(Tunable.class);

    /** Creates an instance that has the configured values. */
    public Tuning(ServerConfig config) {
        this.config = config;
        for (Tunable setting : Tunable.values()) {
            configured.put(setting, setting.configured(config));
        }
    }

    /**
     * Returns the values of a configuration that was read again. Default session timeouts follow the {@code tickTime} of the start. Throws
     * an {@link IllegalArgumentException} if their minimum then exceeds their maximum, or if a changed value is out of range.
     */
    public Tuning reloaded(ServerConfig read) {
        Tuning next = new Tuning(config);
        next.configured.replaceAll((setting, _) -> setting.configured(read));
        for (Tunable bound : List.of(Tunable.SESSION_TIMEOUT_MIN, Tunable.SESSION_TIMEOUT_MAX)) {
            if (Integer.parseInt(read.source().text(bound.key().name())) == -1) {
                next.configured.put(bound, meaningOfMinusOne(bound));
            }
        }
        next.configured.forEach((setting, value) -> {
            // The parser has already checked the range of each long.
            if (!value.equals(configured.get(setting)) && !(value instanceof Long) && !setting.takes(value)) {
                throw new IllegalArgumentException(
                        setting.key().name() + " cannot be " + value + ": expected " + setting.expected());
            }
        });
        if (next.int32(Tunable.SESSION_TIMEOUT_MIN) > next.int32(Tunable.SESSION_TIMEOUT_MAX)) {
            throw new IllegalArgumentException(
                    "With the running tickTime, minSessionTimeout would be larger than maxSessionTimeout. Set both keys");
        }
        return next;
    }

    /**
     * Returns a copy with one value changed. Throws an {@link IllegalArgumentException} that names the expected values if the value is
     * invalid.
     */
    public Tuning with(Tunable setting, Object wanted) {
        Object value = Objects.equals(wanted, -1) ? meaningOfMinusOne(setting) : wanted;
        if (!setting.takes(value)) {
            throw refusal(setting, wanted, setting.expected());
        }
        Tuning next = new Tuning(config);
        next.configured.putAll(configured);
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

    /** For the session timeout bounds, -1 selects the default, as in {@code zoo.cfg}. */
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
        return changed.getOrDefault(setting, configured.get(setting));
    }

    public String text(Tunable setting) {
        return value(setting).toString();
    }

    public boolean isSetByJmx(Tunable setting) {
        return changed.containsKey(setting);
    }

    public long int64(Tunable setting) {
        return ((Number) value(setting)).longValue();
    }

    /** Returns the value, capped at {@link Integer#MAX_VALUE}. */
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
        ConnectionThrottleConfig weights = config.connectionThrottle();
        return new ConnectionThrottleConfig(
                int32(Tunable.TOKENS),
                int32(Tunable.TOKEN_FILL_TIME),
                int32(Tunable.TOKEN_FILL_COUNT),
                int32(Tunable.FREEZE_TIME),
                share(Tunable.DROP_INCREASE),
                share(Tunable.DROP_DECREASE),
                share(Tunable.DECREASE_RATIO),
                weights.weighted(),
                weights.globalWeight(),
                weights.renewWeight(),
                weights.localWeight());
    }
}
