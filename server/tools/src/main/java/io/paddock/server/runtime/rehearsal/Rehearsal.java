package io.paddock.server.runtime.rehearsal;

import io.paddock.common.TextFile;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.runtime.Main;
import io.paddock.server.runtime.PaddockServer;
import io.paddock.server.runtime.scripts.StartErrors;
import io.paddock.server.runtime.settings.NettySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * A warm-up program. It runs servers briefly, so that {@code -XX:ArchiveClassesAtExit} creates a class data sharing (CDS) archive of the
 * classes that a start and the first requests need. It runs a standalone server, then an {@link EnsembleRehearsal ensemble}, and then the
 * standalone server again. The last run loads the data that the first run has written, and uses the main class that operators start, so
 * that it loads the same classes as a real start.
 *
 * <p>Usage: {@code Rehearsal <folder>}. The folder must exist and be empty, and the caller must delete it afterwards. The exit code is 0 if
 * the servers served requests and stopped. After any other exit code, the archive must be discarded.
 */
public final class Rehearsal {

    private Rehearsal() {}

    @SuppressWarnings("CatchAndPrintStackTrace") // There may be no log, so print to standard error.
    public static void main(String[] arguments) {
        if (arguments.length != 1) {
            System.err.println("Usage: Rehearsal folder");
            System.exit(2);
        }
        NettySettings.apply();
        int code = 1;
        try {
            warmUp(Path.of(arguments[0]));
            code = 0;
        } catch (Exception | Error e) { // Catch everything, or server threads would keep the JVM alive.
            e.printStackTrace();
        }
        // The shutdown hook stops the last server.
        System.exit(code);
    }

    private static void warmUp(Path folder) throws IOException, InterruptedException {
        Path config = folder.resolve("zoo.cfg");
        Files.writeString(config, """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                tickTime=2000
                admin.serverPort=0
                """.formatted(
                        TextFile.propertyValue(folder.resolve("data").toString())));
        createData(config);
        EnsembleRehearsal.run(folder);
        sendRequests(start(config, Files.createFile(folder.resolve("report"))));
    }

    private static void createData(Path config) throws IOException, InterruptedException {
        if (!(ServerConfigReader.read(config, new Properties()) instanceof ConfigResult.Accepted accepted)) {
            throw new IOException(config + " was refused");
        }
        PaddockServer server = new PaddockServer(
                accepted.config(), (thread, cause) -> Runtime.getRuntime().halt(1));
        server.generateSessionSecretIfNew();
        server.start();
        sendRequests(server.clientAddress().getPort());
        server.stop();
    }

    /** Starts a server in this process, and returns its client port. A failed start exits the process. */
    private static int start(Path config, Path report) throws IOException {
        System.setProperty(Main.START_REPORT, report.toString());
        System.setProperty(StartErrors.PROPERTY, report + ".errors");
        QuorumPeerMain.main(new String[] {config.toString()});
        return Integer.parseInt(Files.readAllLines(report).get(0));
    }

    static void sendRequests(int port) throws IOException {
        RehearsalClient.sendFourLetterCommand(port, "ruok");
        RehearsalClient.sendFourLetterCommand(port, "srvr");
        try (RehearsalClient client = RehearsalClient.connect(port)) {
            client.writeAndRead();
        }
    }
}
