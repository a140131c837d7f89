package io.paddock.server.doctor.installation;

import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds settings that the scripts of a Linux distribution or vendor pass to ZooKeeper, but that Paddock's scripts would not read. */
final class UnreadFiles {

    private static final String SHELL_FILES = "environment|.*\\.env|.*[-.]env\\.sh";
    private static final Set<String> READ = Set.of("java.env", "zookeeper-env.sh");
    private static final List<String> SCRIPT_VARIABLES = List.of("ZK_SERVER_HEAP", "JMXPORT");

    /** Debian's init script reads this file after the {@code environment} in its configuration directory. */
    private static final Path DEBIAN_DEFAULTS = Path.of("/etc/default/zookeeper");

    private UnreadFiles() {}

    static void report(Path directory, ServerJvm jvm, Report report) {
        File[] beside =
                directory.toFile().listFiles((parent, name) -> name.matches(SHELL_FILES) && !READ.contains(name));
        Stream.concat(
                        Stream.ofNullable(beside)
                                .flatMap(Stream::of)
                                .map(File::toPath)
                                .sorted(),
                        directory.startsWith("/etc/zookeeper") ? Stream.of(DEBIAN_DEFAULTS) : Stream.empty())
                .filter(file -> Files.isRegularFile(file) && !jvm.mentions(file))
                .forEach(file -> check(file, jvm, report));
    }

    private static void check(Path file, ServerJvm jvm, Report report) {
        Map<String, String> variables = new TreeMap<>();
        try {
            EnvFile.apply(ServerJvm.text(file), variables);
        } catch (IOException e) {
            report.skip(
                    Check.ENVIRONMENT,
                    file,
                    "Paddock's scripts do not read this file, and its settings are unknown: " + e + ".",
                    InstallationDoctor.READABLE);
            return;
        }
        List<String> lost = new ArrayList<>();
        variables.forEach((name, value) -> {
            String flags = JvmArguments.split(value).stream()
                    .filter(flag -> isLost(flag, jvm))
                    .map(UnreadFiles::withoutValue)
                    .collect(Collectors.joining(" "));
            if (!flags.isEmpty()) {
                lost.add(name + " (" + flags + ")");
            } else if (SCRIPT_VARIABLES.contains(name)
                    && !value.isEmpty()
                    && jvm.variable(name).isEmpty()) {
                lost.add(name);
            }
        });
        if (!lost.isEmpty()) {
            report.warning(
                    Check.ENVIRONMENT,
                    file,
                    "Paddock's scripts do not read this file, so these settings have no effect: "
                            + String.join(", ", lost) + ".",
                    "Move them to java.env: the heap in MB to ZK_SERVER_HEAP, and JVM flags to SERVER_JVMFLAGS.");
        }
    }

    /**
     * Returns true if the server would not get this flag, with any value. The scripts always set a heap size, so a heap flag is lost only
     * if it is larger than the server's.
     */
    private static boolean isLost(String flag, ServerJvm jvm) {
        long heapBytes = ServerJvm.heapBytes(List.of(flag));
        if (heapBytes > 0) {
            return heapBytes > jvm.heapBytes();
        }
        return flag.matches("-(D|X|javaagent:|agent).+")
                && jvm.flags().stream().noneMatch(given -> withoutValue(given).equals(withoutValue(flag)));
    }

    /** Strips the flag's value, which may be a secret. */
    private static String withoutValue(String flag) {
        return flag.replaceFirst("(?s)=.*", "");
    }
}
