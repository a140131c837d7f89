package io.paddock.server.doctor.installation;

import io.paddock.server.config.parse.Setting;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.runtime.Main;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the server's Java whether it starts with the server's flags. A server with these flags may be running, so the question has two steps.
 *
 * <ol>
 *   <li>The JVM parses the flags and exits. Only {@code -Xlog} acts while it is parsed, so its file is replaced.
 *   <li>The JVM starts and loads the server's main class without running it. It gets no flag whose value is text, because such a value may name a file
 *       or a command. It runs in a temporary directory, which receives any file with a default name.
 * </ol>
 *
 * <p>Neither step gets an agent, or a property that starts one. {@link JvmFileCheck} checks the files that the JVM did not see.
 */
record JvmCheck(ServerJvm jvm, Path scratch, Report report) {

    private static final int TIMEOUT_S = 30;
    private static final int REFUSED_FLAGS_MAX = 50;
    private static final String SUBJECT = "JVM flags";

    private static final Pattern JAVA_VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"((\\d{1,4})[^\"]*)");

    /** Other properties mean nothing to the JVM, or start the JMX agent, and may hold secrets. */
    private static final Pattern NEVER_PASSED =
            Pattern.compile("(?s)(-javaagent:|-agentlib:|-agentpath:|-Xrun|-D(?!java\\.)).*");

    private static final Pattern ONLY_PARSED = Pattern.compile(
            "(?s)(-D(?!java\\.security\\.manager=allow$)|-Xlog|-Xshare:dump|-XX:\\+AutoCreateSharedArchive|-XX:(?![+-]|\\w+=-?[\\d.]+[kmgtKMGT]?$)"
                    // These take the running server's memory, open a socket, wait, or write outside the working
                    // directory.
                    + "|-XX:\\+(AlwaysPreTouch|UseLargePages|UseHugeTLBFS|UseSHM|ManagementServer|StartAttachListener|PauseAt|Dump)).*");

    /** Lines that the JVM adds to every failure, or that it also prints when it starts. */
    private static final Pattern NOISE = Pattern.compile(
            "Picked up .*|Error: Could not create the Java.*|Error: A fatal exception.*|Error occurred during init.*"
                    + "|Caused by: .*|.* VM warning: .*|\\[.*\\[(warning|info) *].*|");

    /** Returns the JVM's reason to refuse the flags, or null. */
    private interface Step {
        String failure(List<String> flags) throws IOException, InterruptedException;
    }

    static void run(ServerJvm jvm, boolean trusted, Report report) throws InterruptedException {
        // For an old Java, the Java of this process tells which flags an upgrade would break.
        Path home =
                isTooOld(jvm.variable("JAVA_HOME"), report) ? Path.of(System.getProperty("java.home")) : jvm.javaHome();
        if (!trusted) {
            return;
        }
        try {
            Path scratch = Files.createTempDirectory("paddock-doctor");
            try {
                new JvmCheck(jvm, scratch, report).ask(home.resolve("bin/java").toAbsolutePath());
            } finally {
                try (Stream<Path> files = Files.walk(scratch)) {
                    files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
                }
            }
        } catch (IOException e) {
            report.skip(
                    Check.ENVIRONMENT,
                    SUBJECT,
                    "Cannot ask Java whether it accepts the flags: " + e + ".",
                    "Check JAVA_HOME, and that " + System.getProperty("java.io.tmpdir") + " is writable.");
        }
    }

    private static boolean isTooOld(String home, Report report) {
        try {
            Matcher version = JAVA_VERSION.matcher(home.isEmpty() ? "" : ServerJvm.text(Path.of(home, "release")));
            if (!version.find() || Integer.parseInt(version.group(2)) >= 17) {
                return false;
            }
            report.blocker(
                    Check.ENVIRONMENT,
                    "JAVA_HOME",
                    home + " is Java " + version.group(1) + ".",
                    "Set JAVA_HOME to Java 17 or newer.");
            return true;
        } catch (IOException | InvalidPathException unknown) {
            return false; // An old Java fails to load the main class.
        }
    }

    private void ask(Path java) throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>();
        for (String flag : jvm.flags()) {
            if (JvmArguments.namesFile(flag)) {
                jvm.reportRefusal(
                        SUBJECT, "Java cannot read the file of " + flag + ".", InstallationDoctor.READABLE, report);
            } else if (!NEVER_PASSED.matcher(flag).matches()) {
                flags.add(JvmFileCheck.withLogFile(flag, scratch.resolve("log")));
            }
        }
        // The JVM reads this variable last, and exits at this flag.
        if (removeRefused(flags, some -> launch(java, some, null, Map.of("_JAVA_OPTIONS", "-Xinternalversion")))) {
            flags.removeIf(ONLY_PARSED.asMatchPredicate());
            removeRefused(flags, some -> start(java, some));
        }
    }

    /** The JVM stops at its first problem. This method reports and removes one flag after the other, and returns whether the rest passes. */
    private boolean removeRefused(List<String> flags, Step step) throws IOException, InterruptedException {
        for (int i = 0; i < REFUSED_FLAGS_MAX; i++) {
            String failure = step.failure(flags);
            if (failure == null) {
                return true;
            }
            int index = indexOfCause(failure, flags, step);
            if (index < 0) {
                jvm.reportRefusal(SUBJECT, message(failure), "Set JAVA_HOME to a working Java 17 or newer.", report);
                break;
            }
            String flag = flags.remove(index);
            if (index > 0 && !flag.startsWith("-") && flags.get(index - 1).matches("--[^=]+")) {
                flags.remove(index - 1); // The option whose value it was.
            }
            String remedy =
                    "Correct or remove " + (flag.matches("-X(?!log).*") ? flag.split("=", 2)[0] : "the flag") + "."
                            + (flag.matches("-XX:.*(Print.*GC|GCLog|PrintTenuring).*")
                                    ? " For a garbage collection log, use -Xlog:gc*:file=PATH."
                                    : "")
                            + (flag.matches("-Xm[sx].*") ? " ZK_SERVER_HEAP sets -Xmx, in MB." : "");
            if (failure.startsWith("Unrecognized") && !failure.contains("=")) { // No value can correct it.
                report.blocker(Check.ENVIRONMENT, SUBJECT, message(failure), remedy);
            } else {
                jvm.reportRefusal(SUBJECT, message(failure), remedy, report);
            }
        }
        return false;
    }

    /** Many failures name no flag. Returns the last index of the shortest prefix that fails in the same way, or -1 if Java fails without flags. */
    private static int indexOfCause(String failure, List<String> flags, Step step)
            throws IOException, InterruptedException {
        int low = 0;
        int high = flags.size();
        while (low < high) {
            int middle = (low + high) / 2;
            if (failure.equals(step.failure(flags.subList(0, middle)))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high - 1;
    }

    private String start(Path java, List<String> flags) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(flags);
        if (flags.contains("-XX:+UseZGC")) {
            // ZGC allocates the initial heap at once. So another collector judges the size, and ZGC gets a small heap.
            String failure = start(
                    java,
                    flags.stream()
                            .map(flag -> flag.replace("+UseZGC", "+UseSerialGC"))
                            .toList());
            if (failure != null) {
                return failure;
            }
            all.add("-Xms8m");
        }
        all.add("-XX:-UsePerfData");
        return launch(java, all, scratch, Map.of("CLASSPATH", System.getProperty("java.class.path")));
    }

    /** Returns the JVM's reason, or null if it exits with 0. The directory is null for that of this process. */
    private String launch(Path java, List<String> flags, Path directory, Map<String, String> variables)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(java.toString(), "--dry-run"));
        command.addAll(flags);
        command.add(Main.class.getName());
        Path output = scratch.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory == null ? null : directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.matches(".*JAVA.*_OPTIONS"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                throw new IOException(java + " did not exit within " + TIMEOUT_S + " s");
            }
        } finally {
            process.destroyForcibly();
        }
        if (process.exitValue() == 0) {
            return null;
        }
        String reason = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                .lines()
                .map(String::strip)
                .filter(NOISE.asMatchPredicate().negate())
                .map(line -> line.replaceFirst("^\\[[\\d.,]+s]", "")) // The uptime differs between runs.
                .limit(3)
                .collect(Collectors.joining(" "));
        return reason.isEmpty() ? "exit code " + process.exitValue() : reason;
    }

    /** A password with a space falls apart, and Java quotes the rest as a class name. */
    private String message(String failure) {
        String shown = failure;
        boolean inSecret = false;
        for (String flag : jvm.flags()) {
            if (flag.startsWith("-")) {
                inSecret = flag.matches("(?is)-D[^=]*(passw|secret|superDigest).*");
            } else if (inSecret) {
                shown = shown.replace(flag, Setting.HIDDEN);
            }
        }
        return "Java does not start: " + shown + (shown.matches("(?s).*[.?]") ? "" : ".");
    }
}
