package io.paddock.server.config;

import io.paddock.common.Spelling;
import io.paddock.common.TextFile;
import io.paddock.server.config.ConfigResult.ListeningPort;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.members.Members;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.Problem.Kind;
import io.paddock.server.config.parse.Problem.Severity;
import io.paddock.server.config.parse.PropertyLines;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.config.parse.StartFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;

/**
 * Reads {@code zoo.cfg} and the system properties (operations, sections 1 to 4). Everything is read to the end, so that an
 * operator who has made three mistakes is told about three.
 *
 * <p>Keys of the file that are not settings of the file alone become system properties {@code zookeeper.<key>}, known or
 * not: code that an operator loads into the server may read them there.
 */
public final class ServerConfigReader {

    private ServerConfigReader() {}

    /** @param systemProperties read, and given what the file sets; {@code System.getProperties()} in a server */
    public static ConfigResult read(Path file, Properties systemProperties) {
        return read(file, List.of(), systemProperties);
    }

    /** Reads the file for a machine that has no {@code myid} yet, and will get this ID. */
    public static ConfigResult readAs(long serverId, Path file, Properties systemProperties) {
        return read(file, List.of(), OptionalLong.of(serverId), systemProperties);
    }

    /** @param more count before those of the file */
    public static ConfigResult read(Path file, List<Setting> more, Properties systemProperties) {
        return read(file, more, OptionalLong.empty(), systemProperties);
    }

    private static ConfigResult read(
            Path file, List<Setting> more, OptionalLong assumedId, Properties systemProperties) {
        String name = file.toString();
        List<Problem> problems = new ArrayList<>();
        if (!Files.exists(file)) {
            return refused(name, name + " file is missing", "a configuration file");
        }
        String text;
        try {
            text = TextFile.read(file, StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            return refused(name, "Error processing " + name, "a readable file: " + unreadable.getMessage());
        }
        if (!file.isAbsolute()) {
            String relative = "The path of the configuration file is relative: it depends on the working directory";
            problems.add(new Problem(Severity.WARN, new Setting(null, null, name, 0), relative, "an absolute path"));
        }
        List<Setting> entries = new ArrayList<>(PropertyLines.parse(text, name, problems));
        entries.addAll(more);
        Settings settings = new Settings(name, file, entries, systemProperties, problems);
        assumedId.ifPresent(settings::assumeServerId);
        Properties flags = ConfigSource.copyOf(systemProperties);
        exportProperties(settings.entries(), systemProperties);
        return read(settings, problems, text, new ConfigSource(settings, more, flags, systemProperties, problems));
    }

    /** The configuration of a server that was given none: port 2181 on loopback, ticks of 2 s, data in that directory. */
    public static ConfigResult embedded(Path dataDir, Properties systemProperties) {
        return embedded(dataDir, systemProperties, Map.of());
    }

    /** In the container image, the server listens on all addresses, because a published port does not reach the container's loopback. */
    public static ConfigResult embedded(Path dataDir, Properties systemProperties, Map<String, String> environment) {
        String address = environment.getOrDefault("PADDOCK_CONTAINER", "").isEmpty() ? "127.0.0.1" : "0.0.0.0";
        return withoutFile(
                "embedded default",
                List.of(
                        Keys.DATA_DIR.name(),
                        Keys.CLIENT_PORT.name(),
                        Keys.CLIENT_PORT_ADDRESS.name(),
                        Keys.TICK_TIME.name()),
                List.of(dataDir.toString(), "2181", address, "2000"),
                systemProperties);
    }

    /**
     * The configuration of a server that has no file.
     *
     * @param name of where the values are from, for complaints
     * @param values one for each key
     */
    public static ConfigResult withoutFile(
            String name, List<String> keys, List<String> values, Properties systemProperties) {
        List<Setting> entries = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            entries.add(new Setting(keys.get(i), values.get(i), name, i + 1));
        }
        List<Problem> problems = new ArrayList<>();
        return withoutFile(new Settings(name, null, entries, systemProperties, problems), problems);
    }

    /**
     * The configuration of a server that a program runs in its own process.
     *
     * @param file null without one
     * @param values count before the file. Those that a process takes as system properties only count like them
     * @param systemProperties its own: they are given what stands here
     */
    public static ConfigResult read(Path file, Map<String, String> values, Properties systemProperties) {
        List<Setting> entries = new ArrayList<>();
        values.forEach((name, value) -> {
            Key key = Keys.named(name);
            if (key != null && key.scope() == Key.Scope.BARE) {
                systemProperties.setProperty(name, value);
            } else {
                entries.add(new Setting(name, value, "configuration", 0));
            }
        });
        if (file != null) {
            return read(file, entries, systemProperties);
        }
        List<Problem> problems = new ArrayList<>();
        exportProperties(entries, systemProperties);
        return withoutFile(new Settings("configuration", null, entries, systemProperties, problems), problems);
    }

    private static ConfigResult withoutFile(Settings settings, List<Problem> problems) {
        return read(settings, problems, "", ConfigSource.withoutFile(settings));
    }

    private static ConfigResult read(Settings settings, List<Problem> problems, String text, ConfigSource source) {
        List<ListeningPort> ports = new ArrayList<>();
        ServerConfig config = config(settings, text, source, ports);
        for (Setting entry : settings.entries()) {
            checkEntry(settings, entry);
        }
        Ineffective.report(settings, config);
        problems.sort(Comparator.comparingInt(Problem::line));
        boolean refused =
                problems.stream().anyMatch(problem -> problem.severity().refuses());
        List<Problem> all = List.copyOf(problems);
        return refused ? new ConfigResult.Refused(all) : new ConfigResult.Accepted(config, List.copyOf(ports), all);
    }

    /** Reads every key that has an effect, and adds the ports that the server binds to the list. */
    static ServerConfig config(Settings settings, String text, ConfigSource source, List<ListeningPort> ports) {
        checkClassNames(settings);
        Members members = Members.read(settings);
        MetricsConfig metrics = MetricsConfig.read(settings);
        OwnPorts own = OwnPorts.read(settings, members.lines(), members.serverId(), metrics);
        ListenConfig listen = ListenConfig.read(settings, own);
        TlsConfig tls = TlsConfig.read(settings, members, own);
        AccessConfig access = AccessConfig.read(settings, tls);
        StorageConfig storage = StorageConfig.read(settings);
        ServerConfig config = new ServerConfig(
                text,
                source,
                StartFiles.of(
                        settings,
                        members.ensemble() == null ? null : storage.dataDir().resolve(Members.ID_FILE)),
                members.serverId(),
                listen,
                tls,
                storage,
                SessionConfig.read(settings),
                LimitConfig.read(settings),
                ConnectionThrottleConfig.read(settings),
                FeatureConfig.read(settings),
                access,
                SaslConfig.read(settings, access),
                PurgeConfig.read(settings),
                AdminConfig.read(settings),
                metrics,
                PauseConfig.read(settings),
                AuditConfig.read(settings),
                EnsembleConfig.read(settings, members.ensemble(), members.serverId()));
        ports.addAll(PortConflicts.report(settings, config, own));
        return config;
    }

    /** Classes of the original that name an engine: every one of them means ours. */
    private static void checkClassNames(Settings settings) {
        String server = "org.apache.zookeeper.server.";
        List<String> factories = List.of(server + "NIOServerCnxnFactory", server + "NettyServerCnxnFactory");
        List<String> watches = List.of(server + "watch.WatchManager", server + "watch.WatchManagerOptimized");
        String factory = settings.text(Keys.SERVER_CNXN_FACTORY);
        if (!factories.contains(factory)) {
            // A custom factory may encrypt connections or filter clients. Serving without it would open access.
            settings.report(
                    Severity.UNSTARTABLE,
                    settings.find(Keys.SERVER_CNXN_FACTORY),
                    "Couldn't instantiate " + factory,
                    String.join(" or ", factories) + "; custom factories are not supported");
        }
        if (!watches.contains(settings.text(Keys.WATCH_MANAGER))) {
            settings.warn(
                    Keys.WATCH_MANAGER,
                    "Custom watch managers are not supported; using the built-in watch manager",
                    null);
        }
    }

    private static void checkEntry(Settings settings, Setting entry) {
        Key key = Keys.named(entry.key());
        if (key == null) {
            if (!Keys.isKnown(entry.key())) {
                settings.warn(Kind.NO_EFFECT, entry, "Unknown key" + suggestion(entry.key()), null);
            }
        } else if (key.scope() == Key.Scope.BARE) {
            settings.warn(
                    Kind.NO_EFFECT,
                    entry,
                    "This key has no effect in the file; start the server with -D" + key.name() + "=...",
                    null);
        } else if (key.isStrict()) {
            settings.check(key);
        }
    }

    private static String suggestion(String key) {
        if (key.startsWith(Key.PREFIX) && Keys.isKnown(key.substring(Key.PREFIX.length()))) {
            return "; in the file, write it without the prefix: " + key.substring(Key.PREFIX.length());
        }
        Collection<String> names = Keys.all().stream().map(Key::name).toList();
        String closest = Spelling.closest(key, names);
        return closest == null ? "" : "; did you mean " + closest + "?";
    }

    private static void exportProperties(Collection<Setting> entries, Properties systemProperties) {
        for (Setting entry : entries) {
            if (!Keys.staysInFile(entry.key())) {
                systemProperties.setProperty(Key.PREFIX + entry.key(), entry.value());
            }
        }
    }

    private static ConfigResult refused(String file, String text, String expected) {
        Setting at = new Setting(null, null, file, 0);
        return new ConfigResult.Refused(List.of(new Problem(Severity.INVALID, at, text, expected)));
    }
}
