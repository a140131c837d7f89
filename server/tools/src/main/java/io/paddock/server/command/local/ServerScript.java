package io.paddock.server.command.local;

import io.paddock.common.ScriptValues;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.LocalConfig;
import io.paddock.server.runtime.scripts.ConfigQuery;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * The part of {@code zkServer.sh} that finds, stops and queries a server. Used by the main thread.
 *
 * <p>It returns four variables to the script through {@link ScriptValues}. The script prints {@code intro} and {@code result} to standard
 * output, and {@code details} to standard error. {@code succeeded} says whether the action succeeded.
 */
public final class ServerScript {

    private static final String TLS_ADVICE = """
            The client port is a TLS port.
            To connect, this command needs the trust store, and the key store if
            the server requires client certificates. Set them in CLIENT_JVMFLAGS, for example
              -Dzookeeper.ssl.trustStore.location=<file>
              -Dzookeeper.ssl.trustStore.password=<password>
              -Dzookeeper.ssl.keyStore.location=<file>
              -Dzookeeper.ssl.keyStore.password=<password>
            """;

    private final StringBuilder intro = new StringBuilder();
    private final List<String> details = new ArrayList<>();
    private String result = "";

    private ServerScript() {}

    /**
     * The arguments are the action, zoo.cfg, {@code ZOOPIDFILE}, the default data directory, whether zoo.cfg is the default, and
     * {@code ZOO_STOP_WAIT}.
     */
    public static void main(String[] arguments) throws InterruptedException {
        ServerScript script = new ServerScript();
        try {
            LocalConfig config = LocalConfig.read(arguments[1]);
            ServerProcess server = new ServerProcess(config, Path.of(arguments[3]), arguments[2]);
            boolean succeeded = switch (arguments[0]) {
                case "status" -> script.status(server);
                case "stop" -> script.stop(server, Boolean.parseBoolean(arguments[4]), arguments[5]);
                case "running" -> server.find().isPresent();
                default -> throw new IllegalArgumentException(arguments[0]);
            };
            ScriptValues.print("result", script.result);
            ScriptValues.print("succeeded", succeeded);
        } catch (IOException e) {
            script.details.add(e.getMessage());
        } catch (InvalidPathException e) {
            script.details.add(e.getMessage() + ". Set LC_ALL to the server's locale.");
        }
        ScriptValues.print("intro", script.intro);
        ScriptValues.print("details", script.details.isEmpty() ? "" : String.join("\n", script.details) + "\n");
    }

    /** Prints what {@code zkServer.sh status} prints, and returns whether the server is serving. */
    static boolean printStatus(ServerProcess server, Terminal terminal) {
        ServerScript script = new ServerScript();
        boolean isServing = script.status(server);
        terminal.rawOut().print(script.intro);
        script.printResult(terminal);
        return isServing;
    }

    /** Stops the server with the same output as {@code zkServer.sh stop}. Returns true on success. */
    static boolean printStop(ServerProcess server, boolean isDefault, String wait, Terminal terminal) {
        ServerScript script = new ServerScript();
        script.result = "FAILED";
        terminal.rawOut().print("Stopping zookeeper ... ");
        try {
            return script.stop(server, isDefault, wait);
        } catch (IOException e) {
            script.details.add(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            script.printResult(terminal);
        }
        return false;
    }

    private void printResult(Terminal terminal) {
        details.forEach(terminal.rawErr()::println);
        terminal.rawOut().println(result);
    }

    static Duration waitLimit(String seconds) {
        return Duration.ofSeconds(seconds.matches("[0-9]{1,9}") ? Long.parseLong(seconds) : 60);
    }

    private boolean stop(ServerProcess server, boolean isDefault, String wait)
            throws IOException, InterruptedException {
        // The server may have been started with the built-in defaults, before zoo.cfg was created.
        ServerProcess defaultServer = new ServerProcess(LocalConfig.read(""), server.defaultData(), "");
        boolean runsWithDefaults =
                isDefault && Files.notExists(server.pidFile()) && Files.exists(defaultServer.pidFile());
        result = (runsWithDefaults ? defaultServer : server).stop(waitLimit(wait), details::add);
        return true;
    }

    private boolean status(ServerProcess server) {
        ConfigQuery config = server.config().values();
        intro.append(config.portSearch());
        if (config.port().isEmpty()) {
            result = "Unable to find either secure or unsecure client port in any configs. Terminating.";
            return false;
        }
        intro.append("Client port found: " + config.port() + ". Client address: " + config.address() + ". Client SSL: "
                + config.isSecure() + ".\n");
        ScriptStatus status = ScriptStatus.ask(config);
        details.addAll(status.details());
        details.addAll(status.usage());
        if (status.failure() != null) {
            explain(server, status.failure().getCause());
        }
        result = status.result();
        return status.server().isServing();
    }

    private void explain(ServerProcess server, Throwable cause) {
        boolean tlsFailed = cause instanceof SSLException;
        // A server that requires a client certificate may just close the connection.
        boolean closed = cause instanceof SocketException && !(cause instanceof ConnectException);
        boolean hasStores = System.getProperty("zookeeper.ssl.trustStore.location") != null
                && (System.getProperty("zookeeper.ssl.keyStore.location") != null
                        || System.getProperty("zookeeper.ssl.client.keyStore.location") != null);
        if (server.config().values().isSecure() && (tlsFailed || closed) && !hasStores) {
            intro.append(TLS_ADVICE);
        }
        String[] loading =
                ServerProcess.firstLine(server.dataFile("paddock.loading")).split(" ", 2);
        Optional<ProcessHandle> process = server.find();
        if (loading.length == 2 && server.process(loading[0]).isPresent()) {
            details.add("Process " + loading[0] + " is starting. " + loading[1]);
        } else if (!tlsFailed && process.isPresent()) {
            details.add("Process " + process.get().pid() + " is alive and may still be loading its database.");
        }
        Path marker = server.dataFile("version-2/paddock.quarantine");
        if (Files.exists(marker)) {
            details.add(
                    "This server is in quarantine, and " + marker + " says why. See docs/runbooks/corrupt-data.md.");
        }
    }
}
