package io.paddock.server.config;

import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a {@link ServerConfig} was read from, so that a reload can read it again and compare. Thread-safe. */
public final class ConfigSource {

    private final Path file;
    private final List<Setting> overrides;
    private final Properties flags;
    private final Properties exported;
    private final SortedMap<String, Setting> settings = new TreeMap<>();
    private final List<Setting> secrets;
    private final List<Problem> problems;

    /**
     * @param overrides the values of an embedded server, which win over the file
     * @param flags the system properties before the file's keys were added. Otherwise a key would outlive its removal from the file
     * @param exported the system properties with the file's keys
     */
    ConfigSource(
            Settings read, List<Setting> overrides, Properties flags, Properties exported, List<Problem> problems) {
        this.file = read.path();
        this.overrides = overrides;
        this.flags = flags;
        this.exported = exported;
        this.secrets = read.entries().stream().filter(Setting::mayHoldSecret).toList();
        this.problems = problems;
        Settings unmarked = read.copy();
        for (Key key : Keys.all()) {
            Setting at = unmarked.find(key);
            if (at != null && key.meaning() == null) {
                settings.put(key.name(), at);
            }
        }
        for (Setting entry : read.entries()) {
            if (Keys.named(entry.key()) == null && Keys.isKnown(entry.key()) && !Keys.isMemberKey(entry.key())) {
                settings.put(entry.key(), entry);
            }
        }
    }

    static ConfigSource withoutFile(Settings read) {
        return new ConfigSource(read, List.of(), new Properties(), new Properties(), List.of());
    }

    static Properties copyOf(Properties properties) {
        Properties copy = new Properties();
        for (String name : properties.stringPropertyNames()) {
            String value = properties.getProperty(name);
            if (value != null) {
                copy.setProperty(name, value);
            }
        }
        return copy;
    }

    /** Returns null if the server has no configuration file. */
    public Path file() {
        return file;
    }

    /** Reads the {@link #file} as the next start would. Changes no system property. */
    public ConfigResult readAgain() {
        return ServerConfigReader.read(file, overrides, copyOf(flags));
    }

    /** Whether reading this source has found the same problem, in any line. */
    public boolean had(Problem problem) {
        return problems.stream()
                .anyMatch(own -> own.text().equals(problem.text()) && Objects.equals(own.key(), problem.key()));
    }

    /** Returns the key's text or its default, which may be null. */
    public String text(String name) {
        Key key = Keys.named(name);
        return settings.containsKey(name) ? settings.get(name).value() : key == null ? null : key.fallback();
    }

    /** Returns {@code file}, {@code system property} or {@code default}. */
    public String origin(Key key) {
        Setting at = settings.get(key.name());
        return at == null ? "default" : at.isSystemProperty() ? "system property" : "file";
    }

    /** Returns the keys with an effect whose text differs in the other source, without the member list. */
    public SortedSet<String> differences(ConfigSource other) {
        SortedSet<String> names = new TreeSet<>(settings.keySet());
        names.addAll(other.settings.keySet());
        names.removeIf(name -> Objects.equals(text(name), other.text(name)));
        return names;
    }

    /** Returns the system properties without secrets. Omits the file's unknown keys, because such a key can itself be a wrapped password. */
    public SortedMap<String, String> redact(Properties systemProperties) {
        SortedMap<String, String> shown = new TreeMap<>();
        for (String name : systemProperties.stringPropertyNames()) {
            shown.put(name, Setting.isSecret(name) ? Setting.HIDDEN : systemProperties.getProperty(name));
        }
        for (Setting secret : secrets) {
            shown.computeIfPresent(Key.PREFIX + secret.key(), (_, _) -> secret.isUnknown() ? null : Setting.HIDDEN);
        }
        return shown;
    }

    /** Sets the key's system properties as in the later source, because {@code system_properties} shows them. */
    public void export(Key key, ConfigSource later) {
        Stream.concat(Stream.of(key.name()), key.aliases().stream())
                .map(name -> Key.PREFIX + name)
                .forEach(name -> exported.compute(name, (_, old) -> later.exported.get(name)));
    }
}
