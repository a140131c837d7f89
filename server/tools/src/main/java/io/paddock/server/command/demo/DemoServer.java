package io.paddock.server.command.demo;

import io.paddock.common.DurableFiles;
import io.paddock.common.PrivateFiles;
import io.paddock.common.TextFile;
import io.paddock.server.command.local.ScriptStatus;
import io.paddock.server.command.local.ServerProcess;
import io.paddock.server.command.servers.LocalConfig;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.config.keys.Key;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.doctor.installation.ServerJvm;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of the three servers.
 *
 * @param home holds its configuration, its data and its log
 */
record DemoServer(int id, Path home) {

    static final List<Integer> IDS = List.of(1, 2, 3);

    private static final long POLL_MS = 20;

    /** Keeps a configuration that exists, which may have other ports. */
    void writeConfiguration(int firstPort) throws IOException {
        if (Files.isRegularFile(config())) {
            return;
        }
        Path data = home.resolve("data");
        Files.createDirectories(home);
        PrivateFiles.createDirectories(data);
        DurableFiles.replace(data.resolve("myid"), (id + "\n").getBytes(StandardCharsets.UTF_8));
        int port = firstPort + id - 1;
        StringBuilder text = new StringBuilder("tickTime=2000\ninitLimit=10\nsyncLimit=5\n")
                .append("dataDir=" + TextFile.propertyValue(data.toString()) + "\n")
                .append("clientPort=" + port + "\nclientPortAddress=127.0.0.1\n")
                .append("admin.serverPort=" + (port + 30) + "\n")
                .append("metricsPort=" + (port + 50) + "\nmetricsPortAddress=127.0.0.1\n");
        for (int other : IDS) { // With the client ports, so that paddock status finds all servers.
            int base = firstPort + other - 1;
            text.append(
                    "server." + other + "=127.0.0.1:" + (base + 10) + ":" + (base + 20) + ";127.0.0.1:" + base + "\n");
        }
        DurableFiles.replace(config(), text.toString().getBytes(StandardCharsets.UTF_8));
    }

    String clientPort() {
        return setting(Keys.CLIENT_PORT);
    }

    /** Returns a dash if the configuration lacks the port, as those of earlier releases do. */
    String url(Key port, String path) {
        return setting(port).isEmpty() ? "-" : "http://127.0.0.1:" + setting(port) + path;
    }

    /** Prints the result as {@code zkServer.sh} does, and returns whether the server runs. */
    boolean start(Terminal terminal) throws IOException, InterruptedException {
        terminal.rawOut().print("Starting zookeeper ... ");
        Optional<ProcessHandle> running = process().find();
        if (running.isPresent()) {
            terminal.rawOut()
                    .println("already running as process " + running.get().pid() + ".");
            return true;
        }
        Map<String, String> environment = terminal.environment();
        Path log = home.resolve("zookeeper-" + environment.getOrDefault("USER", "") + "-server-"
                + environment.getOrDefault("HOSTNAME", "") + ".out");
        if (Files.exists(log)) {
            Files.move(log, Path.of(log + ".1"), StandardCopyOption.REPLACE_EXISTING);
        }
        PrivateFiles.createDirectories(process().pidFile().toAbsolutePath().getParent());
        Path pidFile = Files.writeString(process().pidFile(), ""); // Start no server that could not be stopped.
        Path report = Files.writeString(home.resolve("start.report"), "");
        ProcessBuilder builder = new ProcessBuilder(command(environment, report));
        ServerProcess.restoreEnvironment(builder.environment());
        Process server =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        Files.writeString(pidFile, Long.toString(server.pid()));
        long deadline = System.nanoTime()
                + ServerProcess.waitLimit(environment.get("ZOO_START_WAIT")).toNanos();
        while (Files.size(report) == 0 && server.isAlive() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_MS);
        }
        Files.delete(report);
        boolean started = server.isAlive();
        terminal.rawOut().println(started ? "STARTED" : "FAILED TO START");
        if (!started) {
            Files.delete(pidFile);
            terminal.note("The server exited with exit code " + server.exitValue() + ". Its output is in " + log);
        }
        return started;
    }

    private List<String> command(Map<String, String> environment, Path report) {
        List<String> command = new ArrayList<>();
        // The server must outlive the terminal. Java cannot detach a process by itself.
        Stream.of("/usr/bin/setsid", "/usr/bin/nohup")
                .filter(tool -> Files.isExecutable(Path.of(tool)))
                .limit(1)
                .forEach(command::add);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> flag.matches("(--enable-native-access|-XX:SharedArchiveFile|-Xlog:cds).*"))
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(List.of("-Dzookeeper.log.dir=" + home, "-Dpaddock.start.report=" + report));
        if (!environment.getOrDefault("ZOO_LOG_FORMAT", "").isEmpty()) {
            command.add("-Dpaddock.log.format=" + environment.get("ZOO_LOG_FORMAT"));
        }
        if (Files.exists(home.resolve("logback.xml"))) {
            command.add("-Dlogback.configurationFile=" + home.resolve("logback.xml"));
        }
        Map<String, String> variables = new HashMap<>(environment);
        variables.keySet().removeIf(name -> name.endsWith("_OPTIONS")); // The JVM reads these itself.
        command.addAll(ServerJvm.flagsOf(home, variables));
        command.addAll(List.of("org.apache.zookeeper.server.quorum.QuorumPeerMain", "" + config()));
        return command;
    }

    boolean stop(Terminal terminal) throws InterruptedException {
        terminal.rawOut().print("Stopping zookeeper ... ");
        try {
            Duration limit = ServerProcess.waitLimit(terminal.environment().get("ZOO_STOP_WAIT"));
            terminal.rawOut().println(process().stop(limit, note -> {}));
            return true;
        } catch (IOException e) {
            terminal.rawOut().println("FAILED");
            terminal.note(e.getMessage());
            return false;
        }
    }

    ScriptStatus status() throws IOException {
        return ScriptStatus.ask(LocalConfig.read(config()).values());
    }

    boolean isServing() {
        try {
            return status().server().isServing();
        } catch (IOException e) {
            return false;
        }
    }

    boolean hasProcess() {
        try {
            return process().find().isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    private ServerProcess process() throws IOException {
        return ServerProcess.of(LocalConfig.read(config()), Map.of());
    }

    /** Returns an empty string if the key or the file is missing. */
    private String setting(Key key) {
        try {
            return LocalConfig.read(config()).values().value(key);
        } catch (IOException e) {
            return "";
        }
    }

    private Path config() {
        return home.resolve("zoo.cfg");
    }
}
