package io.paddock.server.command.local;

import io.paddock.common.TextFile;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.runtime.scripts.ConfigQuery;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the configuration and the JVM flags from the variables of {@code zkEnv.cmd}. */
public record WindowsSettings(Map<String, String> environment) {

    private static final Pattern FLAG = Pattern.compile("(?:[^\\s\"]++|\"[^\"]*+\"?)++");

    /**
     * Returns a modifiable copy of the environment with the variables that {@code bin/paddock} would export. {@code directory} and
     * {@code file} are empty if the user did not specify them.
     */
    public static WindowsSettings choose(Map<String, String> environment, String directory, String file) {
        Map<String, String> variables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        variables.putAll(environment);
        WindowsSettings settings = new WindowsSettings(variables);
        if (!directory.isEmpty()) {
            variables.put("ZOOCFGDIR", directory);
            variables.put("ZOOCFG", "zoo.cfg");
        }
        Path config = Path.of(file.isEmpty() ? settings.variable("ZOOCFG") : file);
        if (config.getParent() == null) {
            config = Path.of(settings.variable("ZOOCFGDIR")).resolve(config);
        }
        boolean usesDefaults =
                directory.isEmpty() && file.isEmpty() && settings.isDefault(config) && Files.notExists(config);
        variables.put("PADDOCK_CONFIG", usesDefaults ? "" : config.toString());
        variables.put("PADDOCK_CONFIG_FILE", config.toString());
        variables.put("PADDOCK_PID_FILE", settings.variable("ZOOPIDFILE"));
        variables.put("PADDOCK_SERVER_FLAGS", String.join(" ", settings.serverFlags()));
        return settings;
    }

    public String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** Splits a variable at white space outside of double quotes, and removes the quotes. */
    public List<String> flags(String name) {
        return FLAG.matcher(variable(name))
                .results()
                .map(flag -> flag.group().replace("\"", ""))
                .filter(flag -> !flag.isEmpty())
                .toList();
    }

    /** Returns the server's JVM flags. There is no default heap size: the JVM chooses one, as with ZooKeeper's {@code zkServer.cmd}. */
    List<String> serverFlags() {
        List<String> flags = new ArrayList<>();
        flags("ZK_SERVER_HEAP").forEach(megabytes -> flags.add("-Xmx" + megabytes + "m"));
        flags.addAll(flags("SERVER_JVMFLAGS"));
        flags.addAll(flags("JVMFLAGS"));
        return flags;
    }

    /**
     * Returns the flag for the installed JIT compiler commands, unless it could override the operator's own flags. {@code zkServer.sh} has
     * the same rule.
     */
    List<String> compilerFlags() {
        Path file = Path.of(variable("ZOO_LIB_DIR"), "compiler-commands.txt");
        String choice = "-XX:(CompileCommandFile=|CompileCommand=[Ii]nline|Flags=).*";
        boolean chosen = hasServerFlag(choice, "JVMFLAGS", "_JAVA_OPTIONS")
                || hasServerFlag(choice + "|(@|-XX:VMOptionsFile=).*", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS");
        return chosen || !Files.isReadable(file) ? List.of() : List.of("-XX:CompileCommandFile=" + file);
    }

    private boolean hasServerFlag(String pattern, String... variables) {
        return Stream.of(variables)
                .flatMap(name -> Stream.concat(flags(name).stream(), flags("SERVER_" + name).stream()))
                .anyMatch(flag -> flag.matches(pattern));
    }

    boolean isDefault(Path config) {
        return installed("conf/zoo.cfg").equals(config);
    }

    /** Records that this installation has run with this configuration file, for {@link #checkDefaults}. */
    public void recordConfiguration(Path config) {
        String line = config.toAbsolutePath().toString();
        try {
            if (!recorded().contains(line)) {
                Files.writeString(recordFile(), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        } catch (IOException readOnlyInstallation) {
            // A read-only installation must not prevent the start.
        }
    }

    /**
     * Throws if there is no zoo.cfg and the built-in defaults would replace a configured server, whose clients would then see an empty
     * tree. That is the case if a recorded configuration {@linkplain #conflictsWithDefaults conflicts with the defaults}, or if the default
     * data directory has a {@code myid} file.
     */
    public void checkDefaults() throws IOException {
        if (!variable("PADDOCK_CONFIG").isEmpty()) {
            return;
        }
        for (String config : recorded()) {
            if (conflictsWithDefaults(config)) {
                throw refusal("this installation has been set up with " + config);
            }
        }
        if (Files.exists(installed("data/myid"))) {
            throw refusal(installed("data") + " belongs to a member of an ensemble");
        }
    }

    /**
     * Returns true if the built-in defaults must not be used because of this recorded configuration. They may be used only if the default
     * data directory already has data, and the configuration describes an independent standalone server on another port.
     */
    private boolean conflictsWithDefaults(String config) throws IOException {
        if (!Files.isDirectory(installed("data/version-2")) || !new File(config).isFile()) {
            return true;
        }
        ConfigQuery values = LocalConfig.read(config).values();
        return values.isMember() || values.port().matches("(\\+?0*2181)?");
    }

    private IOException refusal(String reason) {
        return new IOException(
                "there is no " + variable("PADDOCK_CONFIG_FILE")
                        + ". The built-in defaults are only for a first try, and " + reason
                        + ". Pass --config with the directory of a zoo.cfg, or copy zoo_sample.cfg to zoo.cfg and set its dataDir.");
    }

    private List<String> recorded() throws IOException {
        String text = Files.exists(recordFile()) ? TextFile.read(recordFile(), StandardCharsets.UTF_8) : "";
        return text.lines().filter(line -> !line.isBlank()).toList();
    }

    private Path recordFile() {
        return installed("paddock.configured");
    }

    private Path installed(String name) {
        return Path.of(variable("ZOOKEEPER_PREFIX"), name);
    }
}
