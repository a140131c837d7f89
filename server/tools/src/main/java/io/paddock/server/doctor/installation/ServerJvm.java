package io.paddock.server.doctor.installation;

import io.paddock.common.Platform;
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
public final class ServerJvm {

    static final String JMX = "com.sun.management.jmxremote.";

    private static final Pattern HEAP = Pattern.compile("(?:-Xmx|-XX:MaxHeapSize=)(\\d{1,13})([kmgtKMGT]?)");

    private final Map<String, String> variables;
    private final List<String> flags = new ArrayList<>();
    private final List<Path> sources = new ArrayList<>();
    private final StringBuilder scripts = new StringBuilder();
    private boolean complete = true;

    private ServerJvm(Map<String, String> environment) {
        this.variables = new HashMap<>(environment);
        // bin/paddock adds the prefix SERVER_ to these variables, so that they do not apply to the doctor's own JVM.
        for (String name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")) {
            variables.putIfAbsent(name, environment.getOrDefault("SERVER_" + name, ""));
        }
    }

    /** Applies the directory's environment files on top of the environment, unless the script has already sourced them. */
    static ServerJvm read(Path directory, boolean sourced, Map<String, String> environment, Report report) {
        ServerJvm jvm = new ServerJvm(environment);
        jvm.variables.put("ZOOCFGDIR", directory.toString());
        for (String name : List.of("zookeeper-env.sh", "java.env")) {
            jvm.read(directory.resolve(name), sourced, report);
        }
        jvm.collectFlags();
        return jvm;
    }

    /** Collects the flags in the order in which the JVM reads them. */
    private void collectFlags() {
        List<String> given = new ArrayList<>();
        given.addAll(JvmArguments.splitQuoted(variable("JAVA_TOOL_OPTIONS")));
        given.addAll(JvmArguments.splitQuoted(variable("JDK_JAVA_OPTIONS")));
        if (!variable("ZOO_DATADIR_AUTOCREATE_DISABLE").isEmpty()) {
            given.add("-Dzookeeper.datadir.autocreate=false");
        }
        given.addAll(JvmArguments.split("-Xmx" + variable("ZK_SERVER_HEAP", "1000") + "m " + variable("SERVER_JVMFLAGS")
                + " " + variable("JVMFLAGS")));
        if (variable("JMXDISABLE", "false").equals("false")
                && !variable("JMXPORT").isEmpty()) {
            given.add("-D" + JMX + "port=" + variable("JMXPORT"));
            given.add("-D" + JMX + "authenticate=" + variable("JMXAUTH", "false"));
        }
        given.addAll(JvmArguments.splitQuoted(variable("_JAVA_OPTIONS")));
        flags.addAll(JvmArguments.expandFiles(given, sources));
    }

    private void read(Path file, boolean sourced, Report report) {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try {
            String text = text(file);
            sources.add(file);
            scripts.append(text).append('\n');
            Set<Integer> skipped = sourced ? Set.of() : EnvFile.apply(text, variables);
            if (!skipped.isEmpty()) {
                complete = false;
                String lines = skipped.stream().limit(20).map(String::valueOf).collect(Collectors.joining(", "));
                report.skip(
                        Check.ENVIRONMENT,
                        file,
                        "These lines need a shell and were not evaluated: " + lines
                                + ". Other findings may miss the settings in them.",
                        "Add --source-env, which runs the file as zkServer.sh does.");
            }
        } catch (IOException e) {
            report.blocker(Check.ENVIRONMENT, file, "Cannot read the file: " + e + ".", InstallationDoctor.READABLE);
        }
    }

    public static String text(Path file) throws IOException {
        try {
            return TextFile.read(file, StandardCharsets.UTF_8);
        } catch (TextFile.WrongEncoding e) {
            return TextFile.read(file, StandardCharsets.ISO_8859_1); // The shell accepts any bytes.
        }
    }

    /** All flags, with the contents of argument files in place of their names. */
    List<String> flags() {
        return List.copyOf(flags);
    }

    /** The environment files and options files that were read. */
    List<Path> sources() {
        return List.copyOf(sources);
    }

    /** Whether a line of the environment files, other than a comment, names this file. */
    boolean mentions(Path file) {
        return scripts.toString()
                .lines()
                .anyMatch(line -> !line.strip().startsWith("#") && line.contains("/" + file.getFileName()));
    }

    /** Reports that the server would not start. This is only a warning if a line of the environment files was not evaluated. */
    void reportRefusal(Object subject, String message, String remedy, Report report) {
        report.add(
                complete ? Severity.BLOCKER : Severity.WARNING,
                Check.ENVIRONMENT,
                subject,
                message,
                complete ? remedy : remedy + " A line that needs a shell may correct it: add --source-env to be sure.");
    }

    /** Returns the directory of the server's log, or null if neither {@code ZOO_LOG_DIR} nor {@code ZOOKEEPER_PREFIX} is set. */
    Path logDirectory() {
        String prefix = variable("ZOOKEEPER_PREFIX");
        String directory = variable("ZOO_LOG_DIR", prefix.isEmpty() ? "" : prefix + "/logs");
        return directory.isEmpty() ? null : Path.of(directory);
    }

    /** Returns the home of the Java that {@code JAVA_HOME} names, or else of the Java that runs this process. */
    Path javaHome() {
        String home = variable("JAVA_HOME");
        return Path.of(
                !home.isEmpty() && new File(home, Platform.WINDOWS ? "bin/java.exe" : "bin/java").canExecute()
                        ? home
                        : System.getProperty("java.home"));
    }

    /** Returns the system properties that the {@code -D} flags set, as a new object. */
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

    /**
     * Returns the values that Logback could substitute: the environment variables, overridden by the system properties. These include the
     * log properties that {@code zkServer.sh} sets.
     */
    Map<String, String> logProperties() {
        Map<String, String> all = new HashMap<>(variables);
        if (logDirectory() != null) {
            all.put("zookeeper.log.dir", logDirectory().toString());
        }
        String name = "zookeeper-" + variable("USER") + "-server-" + variable("HOSTNAME") + ".log";
        all.put("zookeeper.log.file", variable("ZOO_LOG_FILE", name));
        properties().forEach((key, value) -> all.put((String) key, (String) value));
        return all;
    }

    /** Returns the heap limit, or 0 if no flag is valid. The last flag wins. */
    long heapBytes() {
        return heapBytes(flags);
    }

    public static long heapBytes(List<String> flags) {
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
        for (String entry : variable("CLASSPATH").split(File.pathSeparator, -1)) {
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

    String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    String variable(String name, String ifEmpty) {
        return variable(name).isEmpty() ? ifEmpty : variable(name);
    }
}
