package io.paddock.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;

/**
 * CDS archives for the many short-lived processes that tests start. Without an archive, class loading takes half of
 * their run time. Each archive is recorded once for all tests of a build. If the JVM creates no archive, the processes
 * start without one.
 *
 * <p>Usable by any thread, and by any process of the build.
 */
public final class ClassArchives {

    /** Keeps the JIT compiler away from code that runs only during the start. This saves a fifth of a start's CPU time. */
    public static final String COMPILE_LESS = "-XX:CompileThresholdScaling=4";

    private static final long RECORDING_S_MAX = 120;

    /** Runs a process in the given directory with the given JVM option, and waits until it exits. */
    private interface Recording {
        void run(Path folder, String option) throws IOException;
    }

    private record Program(String name, Installation installation) {}

    private static final Map<Program, List<String>> OPTIONS = new HashMap<>();

    private ClassArchives() {}

    /** Options of Java for a server; they also help other programs whose class path begins with the same jars. */
    public static List<String> ofServer(Installation installation) {
        Program server = new Program("server", installation);
        if (installation.isPaddock()) {
            return options(server, rehearsal(installation, "io.paddock.server.runtime.rehearsal.Rehearsal"));
        }
        return options(server, (folder, option) -> {
            try (ServerProcess process =
                    ServerSetup.of(installation, folder).jvm("-Xmx128m", option).start()) {
                process.stop();
            }
        });
    }

    /** Options of Java for Paddock's shell. */
    public static List<String> ofShell() {
        Installation paddock = Installation.paddock();
        return options(new Program("shell", paddock), rehearsal(paddock, "io.paddock.client.cli.Rehearsal"));
    }

    private static synchronized List<String> options(Program program, Recording recording) {
        return OPTIONS.computeIfAbsent(program, wanted -> {
            try {
                Path archive = findOrRecord(wanted, recording);
                return Files.exists(archive)
                        ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off")
                        : List.of();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Path findOrRecord(Program program, Recording recording) throws IOException {
        Path all = Files.createDirectories(Installation.repository().resolve("src-test/support/target/class-archives"));
        Path archive = all.resolve(program.name + "-" + fingerprint(program.installation) + ".jsa");
        boolean possible = Files.exists(Path.of(System.getProperty("java.home"), "lib/server/classes.jsa"));
        try (FileChannel turn =
                FileChannel.open(all.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            turn.lock();
            if (possible && !Files.exists(archive)) {
                Path recorded = Files.createTempDirectory(all, "recording").resolve("classes.jsa");
                recording.run(recorded.getParent(), "-XX:ArchiveClassesAtExit=" + recorded);
                if (Files.exists(recorded)) {
                    Files.move(recorded, archive, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
        return archive;
    }

    /** Java compares only the sizes and times of jars, in which two builds can agree. */
    private static String fingerprint(Installation installation) throws IOException {
        CRC32 sum = new CRC32();
        sum.update((Runtime.version() + installation.classPathArgument()).getBytes(StandardCharsets.UTF_8));
        for (String jar : jars(installation)) {
            sum.update(Files.readAllBytes(Path.of(jar)));
        }
        return Long.toHexString(sum.getValue());
    }

    private static List<String> jars(Installation installation) {
        return installation.classPath().stream()
                .filter(Files::isRegularFile)
                .map(Path::toString)
                .toList();
    }

    private static Recording rehearsal(Installation installation, String mainClass) {
        return (folder, option) -> {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx128m",
                            "-XX:TieredStopAtLevel=1",
                            option,
                            "-Dlogback.configurationFile="
                                    + Installation.repository().resolve("conf/logback.xml"),
                            "-cp",
                            String.join(":", jars(installation)),
                            mainClass,
                            folder.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("rehearsal.out").toFile())
                    .start();
            try {
                process.getOutputStream().close();
                process.onExit().orTimeout(RECORDING_S_MAX, TimeUnit.SECONDS).join();
            } finally {
                process.destroyForcibly();
            }
        };
    }
}
