package io.paddock.server.command.local;

import io.paddock.common.PrivateFiles;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.runtime.Main;
import io.paddock.server.runtime.scripts.StartErrors;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Starts and stops a server on Windows, and prints the same results as {@code zkServer.sh}. Windows has no SIGTERM, so stopping a server
 * kills its process immediately. Used by the main thread.
 */
public final class WindowsServer {

    private static final long POLL_MS = 50;
    private static final int OUTPUT_LINES_SHOWN = 20;

    private final Terminal terminal;
    private final WindowsSettings settings;
    private final ServerProcess server;
    private final Path logDirectory;

    public WindowsServer(Terminal terminal, LocalConfig config) {
        this.terminal = terminal;
        this.settings = new WindowsSettings(terminal.environment());
        this.server = ServerProcess.of(config, terminal.environment());
        this.logDirectory = Path.of(settings.variable("ZOO_LOG_DIR"));
    }

    /** Whether a {@code .cmd} script has started this process. */
    public static boolean isUsed(Terminal terminal) {
        return terminal.environment().containsKey("PADDOCK_LAUNCHER");
    }

    /** Runs {@code start}, {@code stop}, {@code restart} or {@code status}. Returns true on success. */
    public boolean run(String action) throws IOException {
        return switch (action) {
            case "start" -> start();
            case "stop" -> stop();
            case "restart" -> stop() && start();
            case "status" -> ServerScript.printStatus(server, terminal);
            default -> throw new IllegalArgumentException(action);
        };
    }

    /** Returns the server's exit code. */
    public int runInForeground() throws IOException, InterruptedException {
        Process process = command().inheritIO().start();
        // Ctrl+C reaches both processes. The prompt must not return before the server has stopped.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> process.onExit().join(), "paddock-await-server"));
        return process.waitFor();
    }

    private boolean stop() {
        boolean isDefault = settings.isDefault(server.config().file());
        return ServerScript.printStop(server, isDefault, settings.variable("ZOO_STOP_WAIT"), terminal);
    }

    private boolean start() throws IOException {
        Optional<ProcessHandle> running = server.find();
        if (running.isPresent()) {
            printResult("already running as process " + running.get().pid() + ".");
            return false;
        }
        Path pidDirectory = server.pidFile().toAbsolutePath().getParent();
        try {
            PrivateFiles.createDirectories(pidDirectory);
        } catch (IOException e) {
            throw new IOException(
                    "cannot create " + pidDirectory + " (" + e
                            + "). Set dataDir, and any ZOOPIDFILE, to a place that this user can write.",
                    e);
        }
        Files.createDirectories(logDirectory);
        keepPreviousOutput();
        Path report = Files.createTempFile(logDirectory, "start.", "");
        Path errors = Files.createTempFile(logDirectory, "start.", "");
        try {
            return awaitStart(launch(report, errors), report, errors);
        } finally {
            report.toFile().deleteOnExit();
            errors.toFile().deleteOnExit();
        }
    }

    private void keepPreviousOutput() throws IOException {
        try {
            Files.move(outputFile(), Path.of(outputFile() + ".1"), StandardCopyOption.REPLACE_EXISTING);
        } catch (FileSystemException missingOrOpen) {
            // The server creates the file, or appends to it.
        }
    }

    /** Redirects all streams, so that the server gets its own hidden console. It then survives Ctrl+C and the closing of this window. */
    private Process launch(Path report, Path errors) throws IOException {
        Process process = command("-D" + Main.START_REPORT + "=" + report, "-D" + StartErrors.PROPERTY + "=" + errors)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(outputFile().toFile()))
                .start();
        try {
            Files.writeString(server.pidFile(), Long.toString(process.pid()));
        } catch (IOException e) {
            process.destroyForcibly();
            printResult("FAILED TO WRITE PID");
            throw e;
        }
        return process;
    }

    /**
     * Waits for the start, and ignores interrupts. An interrupted {@code paddock member join} must know whether the server started, in
     * order to undo its changes.
     */
    private boolean awaitStart(Process process, Path report, Path errors) throws IOException {
        long limitS =
                ServerScript.waitLimit(settings.variable("ZOO_START_WAIT")).toSeconds();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        while (Files.size(report) == 0 && process.isAlive() && System.nanoTime() - deadline < 0) {
            process.onExit()
                    .completeOnTimeout(process, POLL_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        if (!process.isAlive()) {
            printResult("FAILED TO START");
            Files.deleteIfExists(server.pidFile());
            explainExit(process.exitValue(), errors);
            return false;
        }
        List<String> lines = ServerProcess.text(report).lines().toList();
        if (lines.isEmpty()) {
            note("Process " + process.pid() + " is running but not serving after " + limitS
                    + " s. It may be loading a large database; see " + outputFile());
        } else if (lines.size() > 1 && !lines.get(1).isEmpty()) {
            note("The console is at " + lines.get(1));
        }
        printResult("STARTED");
        return true;
    }

    private void explainExit(int code, Path errors) {
        List<String> lines = ServerProcess.text(errors).lines().toList();
        if (lines.isEmpty()) {
            List<String> output = ServerProcess.text(outputFile()).lines().toList();
            lines = output.subList(Math.max(0, output.size() - OUTPUT_LINES_SHOWN), output.size());
        }
        lines.forEach(this::note);
        note("The server exited with exit code " + code + ". Its full output is in " + outputFile());
    }

    private ProcessBuilder command(String... startFlags) {
        Path config = server.config().file();
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dzookeeper.log.dir=" + logDirectory,
                "-Dzookeeper.log.file=" + logName() + ".log",
                "-Dpaddock.start.privateData=true",
                "-XX:+HeapDumpOnOutOfMemoryError",
                "-XX:HeapDumpPath=java_pid.hprof",
                "-XX:OnOutOfMemoryError=taskkill /f /pid %p",
                "--enable-native-access=ALL-UNNAMED"));
        Path logging = Path.of(settings.variable("ZOOCFGDIR"), "logback.xml");
        if (Files.isRegularFile(logging)) {
            command.add("-Dlogback.configurationFile=" + logging);
        }
        command.addAll(settings.compilerFlags());
        command.addAll(settings.serverFlags());
        command.addAll(List.of(startFlags));
        command.addAll(
                List.of("-cp", settings.variable("CLASSPATH"), "org.apache.zookeeper.server.quorum.QuorumPeerMain"));
        command.addAll(
                config == null ? List.of("--embedded", server.defaultData().toString()) : List.of(config.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        ServerProcess.restoreEnvironment(builder.environment());
        return builder;
    }

    private String logName() {
        return "zookeeper-" + settings.variable("USERNAME") + "-server-" + settings.variable("COMPUTERNAME");
    }

    private Path outputFile() {
        return logDirectory.resolve(logName() + ".out");
    }

    private void printResult(String result) {
        terminal.rawOut().println("Starting zookeeper ... " + result);
    }

    private void note(String line) {
        terminal.rawErr().println(line);
    }
}
