package io.paddock.server.command.trial;

import io.paddock.common.TextFile;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem;
import io.paddock.server.config.parse.PropertyLines;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.doctor.installation.JvmArguments;
import io.paddock.server.doctor.installation.ServerJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of one running ensemble member, which {@code paddock trial} copies to its observer. They are read from files, because no
 * server reveals them to clients.
 *
 * @param keys the entries of the member's {@code zoo.cfg}, and the {@code -Dzookeeper.} flags that have an equivalent key in that file
 * @param properties the member's other {@code -D} flags
 * @param heapBytes 0 if no flag sets the heap
 */
record MemberSettings(Map<String, String> keys, Map<String, String> properties, long heapBytes) {

    /** The command line is needed, because a systemd unit or a container can set flags that no environment file shows. */
    static MemberSettings read(Path config, Path commandLine) throws IOException {
        Map<String, String> keys = readKeys(config);
        List<String> flags = readFlags(commandLine);
        Map<String, String> properties = new LinkedHashMap<>();
        for (String flag : flags) {
            if (flag.startsWith("-D")) {
                String[] parts = flag.substring(2).split("=", 2);
                properties.put(parts[0], parts.length > 1 ? parts[1] : "");
            }
        }
        // Move settings to zoo.cfg, to keep passwords off the observer's command line. The member's file takes
        // precedence over its flags.
        for (String property : List.copyOf(properties.keySet())) {
            String key = property.startsWith(Key.PREFIX) ? property.substring(Key.PREFIX.length()) : "";
            if (meansTheSameInFile(key)) {
                keys.putIfAbsent(key, properties.remove(property));
            }
        }
        return new MemberSettings(keys, properties, ServerJvm.heapBytes(flags));
    }

    private static boolean meansTheSameInFile(String name) {
        Key key = Keys.named(name);
        return Keys.isKnown(name) && !Keys.staysInFile(name) && (key == null || key.scope() != Key.Scope.BARE);
    }

    /** Returns the entries of a file in the format of {@code zoo.cfg}. */
    static List<Setting> parse(Path file) throws IOException {
        List<Problem> problems = new ArrayList<>();
        List<Setting> settings =
                PropertyLines.parse(TextFile.read(file, StandardCharsets.ISO_8859_1), file.toString(), problems);
        for (Problem problem : problems) {
            if (problem.severity().refuses()) {
                throw new IOException(problem.sentence());
            }
        }
        return settings;
    }

    private static Map<String, String> readKeys(Path file) throws IOException {
        Map<String, String> keys = new LinkedHashMap<>();
        parse(file).forEach(setting -> keys.put(setting.key(), setting.value()));
        if (!keys.containsKey(Keys.INIT_LIMIT.name())) {
            throw new IOException(file + " is not the zoo.cfg of an ensemble's member, because it has no initLimit.");
        }
        return keys;
    }

    /** Accepts the form of {@code /proc/PID/cmdline}, in which a flag may contain spaces, and the form of {@code ps}. */
    private static List<String> readFlags(Path file) throws IOException {
        String text = ServerJvm.text(file);
        List<String> args = text.contains("\0") ? List.of(text.split("\0", 0)) : JvmArguments.split(text);
        if (args.size() < 2 || !args.get(0).matches("([^#=]*/)?java")) {
            throw new IOException(
                    file + " is not the command line of a server, which begins with java and has arguments."
                            + " Copy /proc/PID/cmdline of the running member.");
        }
        List<String> flags = JvmArguments.expandFiles(args, new ArrayList<>());
        for (String flag : flags) {
            if (JvmArguments.namesFile(flag)) {
                throw new IOException("Cannot read the member's further JVM flags in " + flag
                        + ". Copy that file to the same path on this host.");
            }
        }
        return flags;
    }
}
