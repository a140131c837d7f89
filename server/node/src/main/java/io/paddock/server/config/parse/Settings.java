package io.paddock.server.config.parse;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.parse.Problem.Severity;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * All that was set, in the file and with {@code -D}, and the problems found on the way. The file beats {@code -D}, and in
 * the file the last entry of a key wins (operations, section 1). Owned by the one reading that made it.
 */
public final class Settings {

    public static final int PORT_MAX = 65535;

    private static final Set<String> ON = Set.of("true", "yes", "on", "1");
    private static final Set<String> OFF = Set.of("false", "no", "off", "0");

    private final String file;
    private final Path path;
    private final Map<String, Setting> entries = new LinkedHashMap<>();
    private final Properties systemProperties;
    private final List<Problem> problems;
    private final Set<Key> asked = new HashSet<>();
    private OptionalLong assumedServerId = OptionalLong.empty();

    /** @param path where the file is; null if the settings come from somewhere else */
    public Settings(
            String file, Path path, Collection<Setting> entries, Properties systemProperties, List<Problem> problems) {
        this.file = file;
        this.path = path;
        for (Setting entry : entries) {
            this.entries.put(entry.key(), entry);
        }
        this.systemProperties = systemProperties;
        this.problems = problems;
    }

    /** Returns the same settings, whose use does not count for {@link #wasAsked}. */
    public Settings copy() {
        return new Settings(file, path, entries.values(), systemProperties, problems);
    }

    /** Makes these settings count as if the file {@code myid} held this ID. */
    public void assumeServerId(long id) {
        assumedServerId = OptionalLong.of(id);
    }

    public OptionalLong assumedServerId() {
        return assumedServerId;
    }

    public String file() {
        return file;
    }

    /** Null without a file. */
    public Path path() {
        return path;
    }

    /** The entries of the file that count, one per key. */
    public Collection<Setting> entries() {
        return entries.values();
    }

    public boolean wasAsked(Key key) {
        return asked.contains(key);
    }

    /** Where this key is set, or null. */
    public Setting find(Key key) {
        asked.add(key);
        if (key.scope() != Key.Scope.BARE) {
            Setting entry = firstOf(key, entries::get);
            if (entry != null) {
                return entry;
            }
        }
        return switch (key.scope()) {
            case FILE -> null;
            case BARE -> property(key.name());
            case PREFIXED -> firstOf(key, name -> property(Key.PREFIX + name));
            case PREFIXED_OR_BARE -> {
                Setting prefixed = firstOf(key, name -> property(Key.PREFIX + name));
                yield prefixed != null ? prefixed : property(key.name());
            }
        };
    }

    public boolean isSet(Key key) {
        return find(key) != null;
    }

    /** The text of a key; its fallback, which may be null, if it is not set. */
    public String text(Key key) {
        Setting at = find(key);
        return at == null ? key.fallback() : at.value();
    }

    public int int32(Key key) {
        return (int) whole(key, Long.parseLong(key.fallback()), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    public int int32(Key key, int computedDefault) {
        return (int) whole(key, computedDefault, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    public long int64(Key key) {
        return whole(key, Long.parseLong(key.fallback()), Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public long int64(Key key, long computedDefault) {
        return whole(key, computedDefault, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Returns the default, with a warning, if the value is not positive. In {@code problem}, {@code %s} is the default. */
    public int positive(Key key, String problem, String expected) {
        int value = int32(key);
        if (value > 0) {
            return value;
        }
        warn(key, problem.formatted(key.fallback()), expected);
        return Integer.parseInt(key.fallback());
    }

    /** Returns {@code min}, with a warning, if the value is below it. */
    public int atLeast(Key key, int min, String problem, String expected) {
        int value = int32(key);
        if (value < min) {
            warn(key, problem, expected);
        }
        return Math.max(min, value);
    }

    private long whole(Key key, long fallback, long min, long max) {
        Setting at = find(key);
        if (at == null) {
            return fallback;
        }
        try {
            long number = key.isStrict() ? Long.parseLong(at.value()) : Long.decode(at.value());
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException reportedBelow) {
            // Falls through to the report, like a number out of range.
        }
        if (key.isStrict()) {
            refuse(at, "For input string: \"" + at.value() + "\"", "a whole number");
        } else {
            warn(at, "This is not a whole number in range; the default " + fallback + " is used", "a whole number");
        }
        return fallback;
    }

    /** A real number. What cannot be read ends the start, as it always did. */
    public double real(Key key) {
        Setting at = find(key);
        if (at != null) {
            try {
                return Double.parseDouble(at.value());
            } catch (NumberFormatException notANumber) {
                if (at.key().endsWith(key.name())) {
                    report(Severity.UNSTARTABLE, at, "For input string: \"" + at.value() + "\"", "a real number");
                } else { // ZooKeeper does not read the aliases.
                    warn(at, "This is not a number; using the default " + key.fallback(), "a real number");
                }
            }
        }
        return Double.parseDouble(key.fallback());
    }

    public boolean flag(Key key) {
        Setting at = find(key);
        if (at == null) {
            return Boolean.parseBoolean(key.fallback());
        }
        boolean yes = at.value().equalsIgnoreCase("true");
        if (!yes && !at.value().equalsIgnoreCase("false")) {
            if (key.isStrict()) {
                String option = "Invalid option " + at.value() + " for " + key.name();
                refuse(at, option + ". Choose 'true' or 'false.'", "true or false");
            } else {
                warn(at, "This is not a boolean; using false", "true or false");
            }
        }
        return yes;
    }

    /**
     * Reads a switch that only one exact word changes, as in ZooKeeper. Any other value keeps the default, with a warning unless the value says so.
     */
    public boolean isExactly(Key key, String word) {
        String value = text(key);
        Set<String> defaults = ON.contains(word) ? OFF : ON;
        if (!value.equals(word) && !defaults.contains(value.toLowerCase(Locale.ROOT))) {
            warn(
                    key,
                    "This value means " + key.fallback() + ", as in ZooKeeper",
                    "exactly " + word + " or " + key.fallback());
        }
        return value.equals(word);
    }

    /** The directory of this key, null if there is none. */
    public Path directory(Key key) {
        Setting at = find(key);
        if (at == null || at.value().isEmpty()) {
            return null;
        }
        Path path;
        try {
            path = Path.of(at.value());
        } catch (InvalidPathException e) {
            refuse(at, "This is not a valid path: " + e.getReason(), "a path that the server's locale can encode");
            return Path.of("");
        }
        if (at.value().chars().anyMatch(Character::isISOControl)) {
            warn(at, "This path contains a control character", "each backslash written twice");
        }
        if (!path.isAbsolute()) {
            warn(at, "The path is relative: it depends on where the server is started", "an absolute path");
        }
        return path;
    }

    /**
     * Values of all keys {@code <prefix><anything>}, by what follows the prefix, sorted. For keys that the file may set
     * without and {@code -D} with {@code zookeeper.}.
     */
    public SortedMap<String, String> allUnder(String prefix) {
        SortedMap<String, String> found = new TreeMap<>();
        String propertyPrefix = Key.PREFIX + prefix;
        for (String name : systemProperties.stringPropertyNames()) {
            if (name.startsWith(propertyPrefix)) {
                found.put(name.substring(propertyPrefix.length()), systemProperties.getProperty(name));
            }
        }
        for (Setting entry : entries.values()) {
            if (entry.key().startsWith(prefix)) {
                found.put(entry.key().substring(prefix.length()), entry.value());
            }
        }
        return found;
    }

    /** Reads a value only to complain about it if its form is wrong. */
    public void check(Key key) {
        switch (key.form()) {
            case INT -> int32(key, 0);
            case LONG -> whole(key, 0, Long.MIN_VALUE, Long.MAX_VALUE);
            case FLAG -> flag(key);
            case REAL, TEXT -> {}
        }
    }

    public void refuse(Setting at, String text, String expected) {
        report(Severity.INVALID, at, text, expected);
    }

    public void warn(Setting at, String text, String expected) {
        report(Severity.WARN, at, text, expected);
    }

    public void warn(Key key, String text, String expected) {
        warn(find(key), text, expected);
    }

    public void warn(Problem.Kind kind, Setting at, String text, String expected) {
        report(new Problem(Severity.WARN, at, text, expected, kind));
    }

    public void report(Severity severity, Setting at, String text, String expected) {
        report(new Problem(severity, at, text, expected));
    }

    /** Several subjects may look at one key; what they say about it is kept once. */
    private void report(Problem problem) {
        if (!problems.contains(problem)) {
            problems.add(problem);
        }
    }

    /** A system property by its full name, or null. */
    public Setting property(String name) {
        String value = systemProperties.getProperty(name);
        return value == null ? null : Setting.property(name, value);
    }

    private static Setting firstOf(Key key, Function<String, Setting> find) {
        Setting found = find.apply(key.name());
        for (int i = 0; found == null && i < key.aliases().size(); i++) {
            found = find.apply(key.aliases().get(i));
        }
        return found;
    }
}
