package io.paddock.server.command.member;

import io.paddock.server.command.local.ServerProcess;
import io.paddock.server.command.local.WindowsServer;
import io.paddock.server.command.local.WindowsSettings;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.ClientSettings;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.remote.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;

/** The server on this machine. Its configuration is read again on every call, because the commands rewrite it. Used by the main thread. */
class LocalServer {

    final Terminal terminal;
    final ClientSettings settings;

    /** The configuration file, which may not exist yet. */
    final Path config;

    LocalServer(Terminal terminal, ClientSettings settings) {
        this.terminal = terminal;
        this.settings = settings;
        this.config = Path.of(variable("PADDOCK_CONFIG_FILE"));
    }

    final String variable(String name) {
        return terminal.environment().getOrDefault(name, "");
    }

    ServerFile file() throws IOException {
        return ServerFile.read(config, Path.of(variable("ZOOKEEPER_PREFIX"), "data"));
    }

    /** Prints and flushes immediately, because the scripts write to the same stream. */
    void print(String text) {
        try {
            text.lines().forEach(terminal::println);
            terminal.flush();
        } catch (Terminal.OutputClosed | UncheckedIOException e) {
            // Ignored, so that a closed terminal does not abort a membership change halfway.
        }
    }

    /** Returns the process that {@code zkServer.sh} has started. */
    Optional<ProcessHandle> process() throws IOException {
        return finder().find();
    }

    CompletableFuture<?> exit() throws IOException {
        return process().map(ProcessHandle::onExit).orElse(CompletableFuture.completedFuture(null));
    }

    private ServerProcess finder() throws IOException {
        String name = Files.exists(config) ? config.toString() : "";
        return ServerProcess.of(LocalConfig.read(name), terminal.environment());
    }
    /**
     * Returns true if a server responds on the client port. This also finds a server without a PID file, run by a service manager or
     * {@code start-foreground}.
     */
    boolean responds() throws IOException {
        LocalConfig local = LocalConfig.read(config);
        Status status = settings.forPort(local.values().isSecure()).probe().statusOf(local.clientAddress());
        return status.hasResponse() || status.failedWith(SSLException.class);
    }

    /** Runs an action of {@code zkServer.sh}. */
    Exit run(String action) throws IOException {
        if (WindowsServer.isUsed(terminal)) {
            if (action.equals("restart")) {
                recordConfiguration();
            }
            return new WindowsServer(terminal, LocalConfig.read(config)).run(action) ? Exit.OK : Exit.FAILED;
        }
        // Only "paddock member join" uses "start". That command calls recordConfiguration() itself after it has
        // succeeded, because a rollback may remove the configuration file.
        Map<String, String> variables =
                action.equals("start") ? Map.of("PADDOCK_SKIP_CONFIG_RECORD", "true") : Map.of();
        return await(variables, variable("ZOOBINDIR") + "/zkServer.sh", action, config.toString());
    }

    /** Stops the server, even if the user presses Ctrl-C again. */
    Exit stopDespiteSignals() throws IOException {
        if (Files.notExists(finder().pidFile())) {
            return Exit.OK;
        }
        return WindowsServer.isUsed(terminal)
                ? run("stop")
                : bash("trap '' INT TERM HUP; exec \"$0/zkServer.sh\" stop \"$1\"");
    }

    /** Records that this installation has a configuration file. The scripts then refuse to start a server without one. */
    void recordConfiguration() throws IOException {
        if (WindowsServer.isUsed(terminal)) {
            new WindowsSettings(terminal.environment()).recordConfiguration(config);
        } else {
            bash(". \"$0/zkDefaults.sh\"; record_config \"$1\"");
        }
    }

    private Exit bash(String commands) throws IOException {
        return await(Map.of(), "bash", "-c", commands, variable("ZOOBINDIR"), config.toString());
    }

    /**
     * Runs the command and waits uninterruptibly, because the rollback of a failed join needs the PID file that {@code zkServer.sh start}
     * writes.
     */
    private static Exit await(Map<String, String> variables, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        ServerProcess.restoreEnvironment(builder.environment());
        builder.environment().putAll(variables);
        return builder.start().onExit().join().exitValue() == 0 ? Exit.OK : Exit.FAILED;
    }
}
