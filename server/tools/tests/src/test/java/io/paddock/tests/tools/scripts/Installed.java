package io.paddock.tests.tools.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.testsupport.Bash;
import io.paddock.testsupport.Coverage;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The packed distribution in a folder with a blank in its name. Owned by the test, which closes it; then every server ends
 * whose pid file lies below the test's folder.
 */
public final class Installed implements AutoCloseable {

    /** The file in which an installation lists the configurations that it has run with. */
    public static final String CONFIG_RECORD = "paddock.configured";

    private static final String NAME = "paddock here";
    private static final int LIMIT_S = 120;

    private final Path base;
    private final Path home;
    private final Path javaHome;
    private final Map<String, String> environment = new LinkedHashMap<>();

    private Installed(Path base, Path home, Path javaHome) {
        this.base = base;
        this.javaHome = javaHome;
        this.home = home;
        environment.put("ZK_SERVER_HEAP", "64");
        environment.put("ZK_CLIENT_HEAP", "32");
        // Many short lives on few cores.
        environment.put("SERVER_JVMFLAGS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        // Made in the background, beside whatever the test does next.
        environment.put("ZOO_CLASS_ARCHIVE", "off");
        environment.put("PATH", Bash.searchPath());
        environment.put("USER", "operator");
        environment.put("LC_ALL", "C");
    }

    /** An installation whose programs start quickly. Its jars are links to those of the build, so a test must not write to them. */
    public static Installed below(Path folder) throws IOException {
        return below(folder, NAME);
    }

    public static Installed below(Path folder, String name) throws IOException {
        Path base = folder.toRealPath();
        return new Installed(
                base, install(base.resolve(name), true), FastJavaHome.create(Files.createTempDirectory(base, ".jdk")));
    }

    /** An exact copy that runs on the plain JDK, for tests of the jars, the CDS archive or the choice of Java. */
    public static Installed copyBelow(Path folder) throws IOException {
        return copyBelow(folder, NAME);
    }

    public static Installed copyBelow(Path folder, String name) throws IOException {
        Path base = folder.toRealPath();
        return new Installed(base, install(base.resolve(name), false), Path.of(System.getProperty("java.home")));
    }

    /** The JVM accepts a CDS archive only for the files that it was recorded with, or for links to them. */
    private static Path install(Path home, boolean linkJars) throws IOException {
        copy(Installation.repository().resolve("server/target/paddock"), home, linkJars);
        Files.deleteIfExists(home.resolve(CONFIG_RECORD)); // The build may have been used for benchmarks.
        return home;
    }

    /** The scripts record a CDS archive with {@code nice -n 19}, which takes minutes while other tests keep the cores busy. */
    public void ignoreNice() throws IOException {
        Path nice = Files.createDirectories(base.resolve(".path")).resolve("nice");
        Files.writeString(nice, "#!/bin/sh\n[ \"$1\" = -n ] && shift 2 && exec \"$@\"\n");
        Files.setPosixFilePermissions(nice, PosixFilePermissions.fromString("rwxr-xr-x"));
        environment.put("PATH", nice.getParent() + ":" + Bash.searchPath());
    }

    /** The folder with {@code bin}, {@code conf} and {@code lib}. */
    public Path home() {
        return home;
    }

    /** For everything else that the test needs. */
    public Path base() {
        return base;
    }

    public Path script(String name) {
        return home.resolve("bin").resolve(name);
    }

    /** A configuration folder of that name with a {@code zoo.cfg} of these lines and a client port that is free. */
    public Configured configured(String name, String... lines) throws IOException {
        Path folder = Files.createDirectories(base.resolve(name));
        int port = FreePorts.one();
        Path data = folder.resolve("data");
        Path file = folder.resolve("zoo.cfg");
        String ours = "dataDir=" + data + "\nclientPort=" + port + "\nclientPortAddress=127.0.0.1\ntickTime=2000\n";
        Files.writeString(file, ours + String.join("\n", lines) + "\n");
        return new Configured(file, data, port);
    }

    /** @param port the client port of the file */
    public record Configured(Path file, Path data, int port) {

        Path pidFile() {
            return data.resolve("zookeeper_server.pid");
        }

        long pid() throws IOException {
            return Long.parseLong(Files.readString(pidFile()));
        }

        /** What every sub-command says first, on standard error. */
        public String preamble() {
            return "ZooKeeper JMX enabled by default\nUsing config: " + file + "\n";
        }
    }

    public Outcome zkServer(String... arguments) throws IOException {
        return zkServer(Map.of(), arguments);
    }

    /** @param variables of the environment, besides the usual ones; an empty value removes one */
    public Outcome zkServer(Map<String, String> variables, String... arguments) throws IOException {
        return run(variables, script("zkServer.sh"), arguments);
    }

    /** Runs a command in {@link #base} and waits for its end. */
    public Outcome run(Map<String, String> variables, Path command, String... arguments) throws IOException {
        Program program = new Program(process(variables, command, arguments));
        Outcome outcome = program.within(Duration.ofSeconds(LIMIT_S)).run();
        if (command.equals(script("zkServer.sh"))) {
            RefusedStart.demandBlocker(this, variables, List.of(arguments), outcome);
        }
        return outcome;
    }

    public ProcessBuilder process(Map<String, String> variables, Path command, String... arguments) {
        ProcessBuilder builder = Program.of(command, arguments).builder();
        builder.directory(base.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        Map<String, String> variablesOfProcess = builder.environment();
        variablesOfProcess.keySet().removeIf(name -> name.matches("ZOO.*|ZK_.*|JMX.*|.*JVMFLAGS|CLASSPATH"));
        variablesOfProcess.put("JAVA_HOME", javaHome.toString());
        variablesOfProcess.putAll(environment);
        variables.forEach((name, value) -> {
            if (value.isEmpty()) {
                variablesOfProcess.remove(name);
            } else {
                variablesOfProcess.put(name, value);
            }
        });
        return builder;
    }

    /** The file that takes the output of a server that was started in the background. */
    public Path outFile(Path logDirectory) throws IOException {
        List<Path> files = FileTree.list(logDirectory, "zookeeper-operator-server-*.out");
        assertThat(files).as("the .out files in %s", logDirectory).isNotEmpty();
        return files.get(0);
    }

    @Override
    public void close() throws IOException {
        List<Path> pidFiles = FileTree.walk(base).stream()
                .filter(file -> file.toString().endsWith(".pid"))
                .toList();
        for (Path pidFile : pidFiles) {
            String pid = Files.readString(pidFile);
            if (pid.matches("\\d+")) {
                ProcessHandle.of(Long.parseLong(pid))
                        .filter(process ->
                                process.info().commandLine().orElse("").contains("QuorumPeerMain"))
                        .ifPresent(process -> {
                            Coverage.saveBeforeKill(process);
                            process.destroyForcibly();
                            process.onExit()
                                    .orTimeout(LIMIT_S, TimeUnit.SECONDS)
                                    .join();
                        });
            }
        }
        // JUnit would log a warning for each link that leads out of its temporary directory.
        for (Path link :
                FileTree.walk(base).stream().filter(Files::isSymbolicLink).toList()) {
            Files.delete(link);
        }
    }

    /** Omits the CDS archives, because another test's script may be writing one in the background. */
    private static void copy(Path from, Path to, boolean linkJars) throws IOException {
        Files.createDirectories(to);
        for (Path entry : FileTree.list(from)) {
            String name = entry.getFileName().toString();
            if (name.contains(".jsa")) {
                continue;
            }
            if (Files.isDirectory(entry)) {
                copy(entry, to.resolve(name), linkJars);
            } else if (linkJars && name.endsWith(".jar")) {
                Files.createSymbolicLink(to.resolve(name), entry);
            } else {
                Files.copy(entry, to.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
