package io.paddock.server.doctor.installation;

import io.paddock.common.TextFile;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The JVM that {@code zkServer.sh} would start with a configuration directory: its flags, system properties, heap and class path. */
final class ServerJvm {

    private static final Pattern HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,13})([kmgtKMGT]?)");
    private static final Pattern JAVA_VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"((\\d{1,4})[^\"]*)");

    /** Flags that are common in installations on Java 8 or 11, and with which Java 17 does not start. */
    private static final Pattern REMOVED_FLAG =
            Pattern.compile("-XX:[+-]?(UseConcMarkSweepGC|UseParNewGC|(Use)?CMS\\w+|UseParallelOldGC"
                    + "|AggressiveOpts|(Max)?PermSize|PrintGC(Date|Time)Stamps|PrintGCCause|PrintGCApplication\\w+|PrintHeapAtGC"
                    + "|PrintTenuringDistribution|UseGCLogFileRotation|NumberOfGCLogFiles|GCLogFileSize)(=.*)?");

    private final Map<String, String> variables;
    private final List<String> flags;

    private ServerJvm(Map<String, String> variables) {
        this.variables = variables;
        String heap = variable("ZK_SERVER_HEAP").isEmpty() ? "1000" : variable("ZK_SERVER_HEAP");
        String all = String.join(
                " ",
                variable("JAVA_TOOL_OPTIONS"),
                variable("JDK_JAVA_OPTIONS"),
                "-Xmx" + heap + "m",
                variable("SERVER_JVMFLAGS"),
                variable("JVMFLAGS"),
                variable("_JAVA_OPTIONS"));
        this.flags = List.of(all.strip().split("\\s+", -1));
    }

    /** Reads the environment files of the directory, on top of the environment. The directory is null if the script has run them already. */
    static ServerJvm read(Path directory, Map<String, String> environment, Report report) {
        Map<String, String> variables = new HashMap<>(environment);
        // The script renames these, so that they do not apply to this JVM.
        for (String name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            variables.putIfAbsent(name, environment.getOrDefault("SERVER_" + name, ""));
        }
        if (directory != null) {
            variables.put("ZOOCFGDIR", directory.toString());
            apply(directory.resolve("zookeeper-env.sh"), variables, report);
            apply(directory.resolve("java.env"), variables, report);
        }
        ServerJvm jvm = new ServerJvm(variables);
        jvm.checkFlags(report);
        jvm.checkJavaHome(report);
        return jvm;
    }

    private static void apply(Path file, Map<String, String> variables, Report report) {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try {
            Set<Integer> skipped = EnvFile.apply(text(file), variables);
            if (!skipped.isEmpty()) {
                String lines = skipped.stream().limit(20).map(String::valueOf).collect(Collectors.joining(", "));
                report.skip(
                        Check.ENVIRONMENT,
                        file,
                        "These lines need a shell and were not evaluated: " + lines
                                + ". Other findings may miss the settings in them.",
                        "Add --source-env, which runs the file as zkServer.sh does.");
            }
        } catch (IOException e) {
            report.add(
                    Severity.BLOCKER,
                    Check.ENVIRONMENT,
                    file,
                    "Cannot read the file: " + e + ".",
                    InstallationDoctor.READABLE);
        }
    }

    private static String text(Path file) throws IOException {
        try {
            return TextFile.read(file, StandardCharsets.UTF_8);
        } catch (TextFile.NotInEncoding e) {
            return TextFile.read(file, StandardCharsets.ISO_8859_1); // The shell accepts any bytes.
        }
    }

    private void checkFlags(Report report) {
        if (!variable("ZK_SERVER_HEAP").matches("\\d*")) {
            report.add(
                    Severity.BLOCKER,
                    Check.ENVIRONMENT,
                    "ZK_SERVER_HEAP",
                    "The value is not a number, so Java does not start.",
                    "Set the heap in MB without a unit, as in ZK_SERVER_HEAP=2048.");
        }
        List<String> removed =
                flags.stream().filter(REMOVED_FLAG.asMatchPredicate()).toList();
        if (!removed.isEmpty() && !flags.contains("-XX:+IgnoreUnrecognizedVMOptions")) {
            report.add(
                    Severity.BLOCKER,
                    Check.ENVIRONMENT,
                    "JVM flags",
                    "Paddock needs Java 17 or newer, which does not start with " + String.join(" ", removed) + ".",
                    "Remove these flags. For a garbage collection log, use -Xlog:gc*:file=PATH.");
        }
    }

    private void checkJavaHome(Report report) {
        if (variable("JAVA_HOME").isEmpty()) {
            return;
        }
        try {
            Matcher version = JAVA_VERSION.matcher(text(Path.of(variable("JAVA_HOME"), "release")));
            if (version.find() && Integer.parseInt(version.group(2)) < 17) {
                report.add(
                        Severity.BLOCKER,
                        Check.ENVIRONMENT,
                        "JAVA_HOME",
                        variable("JAVA_HOME") + " is Java " + version.group(1) + ".",
                        "Set JAVA_HOME to Java 17 or newer.");
            }
        } catch (IOException | InvalidPathException e) {
            report.skip(
                    Check.ENVIRONMENT,
                    "JAVA_HOME",
                    "Cannot read the Java version of " + variable("JAVA_HOME") + ".",
                    "Run $JAVA_HOME/bin/java -version. Paddock needs Java 17 or newer.");
        }
    }

    /** Returns a new copy of the {@code -D} flags. */
    Properties properties() {
        Properties properties = new Properties();
        for (String flag : flags) {
            if (flag.startsWith("-D")) {
                String[] parts = flag.substring(2).split("=", 2);
                properties.setProperty(parts[0], parts.length > 1 ? parts[1] : "");
            }
        }
        return properties;
    }

    /** Returns the heap limit, or 0 if no flag is valid. The last flag wins. */
    long heapBytes() {
        long bytes = 0;
        for (String flag : flags) {
            Matcher heap = HEAP.matcher(flag);
            if (heap.matches()) {
                int unit = heap.group(2).isEmpty()
                        ? 0
                        : "kmgt".indexOf(heap.group(2).toLowerCase(Locale.ROOT)) + 1;
                bytes = Long.parseLong(heap.group(1)) << (10 * unit);
            }
        }
        return bytes;
    }

    /** Returns a loader for Paddock's jars and the entries of {@code CLASSPATH}. */
    URLClassLoader classLoader() throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String entry : variable("CLASSPATH").split(":", -1)) {
            File file = new File(entry);
            File[] files = file.getName().equals("*")
                    ? file.getAbsoluteFile().getParentFile().listFiles((directory, name) -> name.endsWith(".jar"))
                    : new File[] {file};
            for (int i = 0; !entry.isEmpty() && files != null && i < files.length; i++) {
                urls.add(files[i].toURI().toURL());
            }
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ServerJvm.class.getClassLoader());
    }

    private String variable(String name) {
        return variables.getOrDefault(name, "");
    }
}
