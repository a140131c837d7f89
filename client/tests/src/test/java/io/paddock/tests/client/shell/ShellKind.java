package io.paddock.tests.client.shell;

import io.paddock.testsupport.ClassArchives;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.NativeAccess;
import io.paddock.testsupport.Outcome;
import io.paddock.testsupport.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Whose shell. */
enum ShellKind {
    PADDOCK {
        @Override
        List<String> command() {
            return java(
                    Installation.paddock(),
                    Installation.paddock().classPathArgument(),
                    ClassArchives.ofShell(),
                    List.of("-ea", "-Dio.netty.jfr.enabled=false", "-Dpaddock.completionMs=60000"),
                    "io.paddock.client.cli.Main");
        }
    },
    /** With the line editor of ours, which is newer than its own and does the same. */
    APACHE {
        @Override
        List<String> command() {
            String editor = String.join(
                    ":",
                    Installation.paddock().classPath().stream()
                            .map(Path::toString)
                            .filter(jar -> jar.contains("/jline-"))
                            .toList());
            return java(
                    Installation.apache(),
                    Installation.apache().classPathArgument() + ":" + editor,
                    ClassArchives.ofServer(Installation.apache()),
                    List.of("-Dlogback.configurationFile=" + SILENT),
                    "org.apache.zookeeper.ZooKeeperMain");
        }
    };

    /** What is typed and printed is UTF-8, whatever the locale of the tests. */
    static final String LOCALE = "C.UTF-8";

    private static final Path SILENT = silentLogging();

    abstract List<String> command();

    private static List<String> java(
            Installation whose, String classPath, List<String> archive, List<String> flags, String main) {
        List<String> command = new ArrayList<>(List.of(
                Program.JAVA.toString(),
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                ClassArchives.COMPILE_LESS,
                "-Duser.timezone=UTC"));
        command.addAll(NativeAccess.optionsFor(whose));
        command.addAll(archive);
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, main));
        return command;
    }

    private static Path silentLogging() {
        try {
            Path file = Files.createTempFile("silent", ".xml");
            file.toFile().deleteOnExit();
            return Files.writeString(file, "<configuration><root level=\"OFF\"/></configuration>");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> commandWithHeap(int megabytes) {
        return command().stream()
                .map(argument -> argument.startsWith("-Xmx") ? "-Xmx" + megabytes + "m" : argument)
                .toList();
    }

    /** Runs one call of the shell to its end; the lines are its input. */
    ShellOutcome run(Path folder, List<String> lines, String... arguments) throws IOException {
        return run(command(), folder, lines, arguments);
    }

    static ShellOutcome run(List<String> command, Path folder, List<String> lines, String... arguments)
            throws IOException {
        Path in = Files.createTempFile(folder, "in", "");
        Files.writeString(in, String.join("\n", lines) + (lines.isEmpty() ? "" : "\n"));
        Program shell = Program.of(command, arguments).env("LC_ALL", LOCALE);
        shell.builder().redirectInput(in.toFile());
        Outcome outcome = shell.within(Duration.ofSeconds(90)).run();
        return new ShellOutcome(outcome.exitCode(), outcome.out(), outcome.err());
    }
}
