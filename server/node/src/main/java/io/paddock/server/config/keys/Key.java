package io.paddock.server.config.keys;

import java.util.List;

/**
 * A row of the table {@link Keys}.
 *
 * @param name as the file writes it
 * @param fallback the value when nobody sets it; null if it is computed or there is none
 * @param aliases names that also count, here and as {@code -Dzookeeper.}; the name itself goes first
 * @param ensemble true if only a member of an ensemble reads it
 * @param meaning what it is in the original, if this server does not read it; else null
 */
public record Key(
        String name, Scope scope, Form form, String fallback, List<String> aliases, boolean ensemble, String meaning) {

    /** Where a key may be set. */
    public enum Scope {
        /** Only in the file. Values are read strictly: what is wrong refuses the configuration. */
        FILE,
        /** In the file, or as {@code -Dzookeeper.<name>}. Read with Java's tolerant rules: wrong values are the default. */
        PREFIXED,
        /** Like PREFIXED, and as {@code -D<name>} too. */
        PREFIXED_OR_BARE,
        /** Only as {@code -D<name>}; in the file it has no effect. */
        BARE
    }

    public enum Form {
        INT,
        LONG,
        REAL,
        FLAG,
        TEXT
    }

    public static final String PREFIX = "zookeeper.";

    /** One of the keys that begin so and go on with anything. */
    public static Key under(String prefix, String rest) {
        return new Key(prefix + rest, Scope.PREFIXED, Form.TEXT, null, List.of(), false, null);
    }

    /** ZooKeeper hands the options of a metrics provider to that provider without looking at them. */
    public boolean isStrict() {
        return scope == Scope.FILE && !name.startsWith(Keys.METRICS_PROVIDER);
    }
}
