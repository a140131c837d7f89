package io.paddock.server.command;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.cli.NoLog;
import io.paddock.common.TextFile;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.runtime.PaddockServer;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.zookeeper.server.SnapshotComparer;
import org.apache.zookeeper.server.SnapshotFormatter;
import org.apache.zookeeper.server.SnapshotRecursiveSummary;
import org.apache.zookeeper.server.persistence.TxnLogToolkit;

/**
 * The warm-up for the CDS archive of the tools. It runs the usual subcommands and the toolkits against a server of its own, so
 * that Java records their classes. The only argument is an empty directory, which the caller deletes afterwards.
 */
public final class Rehearsal {

    private Rehearsal() {}

    @SuppressWarnings("CatchAndPrintStackTrace") // There is no log.
    public static void main(String[] arguments) {
        new NoLog().getLoggerFactory(); // Most subcommands use this provider, and the others use Logback.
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
        try (Client client = Client.open("127.0.0.1:" + server.clientAddress().getPort())) {
            client.blocking().create(NewNode.persistent("/app"));
        }
        run(environment, "history", "/");
        String backups = directory.resolve("backups").toString();
        run(environment, "backup", "take", backups);
        run(environment, "backup", "verify", backups);
        server.stop();
        run(environment, "purge", "-n", "3");
        run(environment, "history", "/", "--dir", data);
        run(environment, "inspect", data);
        runToolkits(Path.of(data, "version-2"));
    }

    private static void runToolkits(Path files) throws IOException {
        String snapshot = SnapshotFile.list(new FileDisk(), files).get(0).path().toString();
        SnapshotFormatter.main(new String[] {snapshot});
        SnapshotRecursiveSummary.main(new String[] {snapshot, "/", "0"});
        SnapshotComparer.main(new String[] {"-l", snapshot, "-r", snapshot, "-b", "0", "-n", "0"});
        TxnLogToolkit.main(new String[] {files.resolve("log.1").toString()});
    }

    /** A subcommand that fails has still loaded most of its classes. Only a call that has become invalid is an error. */
    private static void run(Map<String, String> environment, String... call) throws IOException, InterruptedException {
        Terminal terminal = new Terminal(OutputStream.nullOutputStream(), System.err, environment);
        if (PaddockMain.run(terminal, call) == Exit.USAGE.code() && !call[0].equals("doctor")) {
            throw new IOException("Invalid call: " + String.join(" ", call));
        }
    }
}
