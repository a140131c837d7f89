package io.paddock.server.command;

import io.paddock.common.TextFile;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.runtime.PaddockServer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * The warm-up for the CDS archive of {@code bin/paddock}. It runs the usual subcommands against a server of its own, so that
 * {@code -XX:ArchiveClassesAtExit} records their classes. The only argument is an empty directory, which the caller deletes afterwards.
 */
public final class Rehearsal {

    private Rehearsal() {}

    @SuppressWarnings("CatchAndPrintStackTrace") // There is no log.
    public static void main(String[] arguments) {
        System.setProperty("slf4j.provider", "io.paddock.client.cli.NoLog");
        System.setProperty("io.netty.jfr.enabled", "false");
        int code = 1;
        try {
            warmUp(Path.of(arguments[0]));
            code = 0;
        } catch (Exception | Error e) { // Catch everything, or the server's threads would keep the JVM alive.
            e.printStackTrace();
        }
        System.exit(code);
    }

    private static void warmUp(Path directory) throws IOException, InterruptedException {
        String data = directory.resolve("data").toString();
        Path config = directory.resolve("zoo.cfg");
        String settings = "dataDir=" + TextFile.propertyValue(data)
                + "\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\nclientPort=";
        Files.writeString(config, settings + "0\n");
        if (!(ServerConfigReader.read(config, new Properties()) instanceof ConfigResult.Accepted accepted)) {
            throw new IOException(config + " was refused");
        }
        PaddockServer server = new PaddockServer(
                accepted.config(), (thread, cause) -> Runtime.getRuntime().halt(1));
        server.generateSessionSecretIfNew();
        server.start();
        Files.writeString(config, settings + server.clientAddress().getPort() + "\n");
        Map<String, String> environment =
                Map.of("PADDOCK_CONFIG", config.toString(), "PADDOCK_CONFIG_FILE", config.toString());
        for (String call : List.of(
                "--version",
                "--help",
                "status --help",
                "status",
                "status --json",
                "sessions",
                "doctor",
                "drain",
                "undrain")) {
            run(environment, call.split(" ", -1));
        }
        server.stop();
        run(environment, "history", "/", "--dir", data);
        run(environment, "inspect", data);
    }

    /** A subcommand that fails has still loaded most of its classes. Only a call that has become invalid is an error. */
    private static void run(Map<String, String> environment, String... call) throws IOException, InterruptedException {
        Terminal terminal = new Terminal(OutputStream.nullOutputStream(), System.err, environment);
        if (PaddockMain.run(terminal, call) == Exit.USAGE.code() && !call[0].equals("doctor")) {
            throw new IOException("Invalid call: " + String.join(" ", call));
        }
    }
}
