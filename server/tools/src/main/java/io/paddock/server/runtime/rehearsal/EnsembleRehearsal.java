package io.paddock.server.runtime.rehearsal;

import io.paddock.common.TextFile;
import io.paddock.server.admin.Mode;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.runtime.PaddockServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;

/**
 * A warm-up run for the JVM's class data sharing (CDS) archive; see {@link Rehearsal}. It runs three servers in this process, and
 * repeatedly stops and restarts their leader. The classes that elections and synchronization need are then in the archive, so they load
 * quickly while clients wait for a new leader.
 */
final class EnsembleRehearsal {

    private static final int SERVERS = 3;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long POLL_NANOS = 5_000_000;

    private final List<ServerConfig> configs;
    private final PaddockServer[] servers = new PaddockServer[SERVERS];

    private EnsembleRehearsal(Path folder) throws IOException {
        configs = configure(folder);
    }

    /** The servers must take no default port, because a real server may start or restart during the warm-up. */
    static List<ServerConfig> configure(Path folder) throws IOException {
        List<ServerConfig> configs = new ArrayList<>();
        String members = members();
        for (int i = 0; i < SERVERS; i++) {
            Path data = Files.createDirectories(folder.resolve("server" + (i + 1)));
            Files.writeString(data.resolve("myid"), Integer.toString(i + 1));
            Path config = Files.writeString(folder.resolve("zoo" + (i + 1) + ".cfg"), """
                    dataDir=%s
                    clientPort=0
                    clientPortAddress=127.0.0.1
                    admin.serverPort=0
                    tickTime=2000
                    initLimit=10
                    syncLimit=5
                    %s""".formatted(
                            TextFile.propertyValue(data.toString()), members));
            if (!(ServerConfigReader.read(config, new Properties()) instanceof ConfigResult.Accepted accepted)) {
                throw new IOException(config + " was refused");
            }
            configs.add(accepted.config());
        }
        return configs;
    }

    /** @param folder an existing directory, which the caller must delete afterwards */
    static void run(Path folder) throws IOException, InterruptedException {
        new EnsembleRehearsal(folder).run();
    }

    private void run() throws IOException, InterruptedException {
        for (int i = 0; i < SERVERS; i++) {
            start(i);
        }
        for (int i = 0; i < SERVERS; i++) {
            awaitServing();
            sendRequests();
            int leader = leader();
            if (leader < 0) {
                throw new IOException("the leader is gone by itself");
            }
            stop(leader);
            awaitServing();
            sendRequests();
            if (i == SERVERS - 1) {
                discardData(leader);
            }
            start(leader);
        }
        awaitServing();
        for (int i = 0; i < SERVERS; i++) {
            stop(i);
        }
    }

    /** Moves the server's data away, so that the leader must send it a snapshot. */
    private void discardData(int i) throws IOException {
        Path data = configs.get(i).storage().dataDir();
        Files.move(data.resolve("version-2"), data.resolve("lost"));
    }

    private void start(int i) throws IOException {
        servers[i] = new PaddockServer(
                configs.get(i), (thread, cause) -> Runtime.getRuntime().halt(1));
        servers[i].start();
    }

    private void stop(int i) throws InterruptedException {
        servers[i].stop();
        servers[i] = null;
    }

    private void sendRequests() throws IOException {
        for (PaddockServer server : servers) {
            if (server != null) {
                sendRequests(server.clientAddress().getPort());
            }
        }
    }

    /** Retries, because a server that has just started serving may still refuse the first connection. */
    private static void sendRequests(int port) throws IOException {
        long start = System.nanoTime();
        while (true) {
            try {
                Rehearsal.sendRequests(port);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - start > LIMIT.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    private int leader() {
        for (int i = 0; i < SERVERS; i++) {
            if (servers[i] != null && servers[i].mode() == Mode.LEADER) {
                return i;
            }
        }
        return -1;
    }

    private void awaitServing() throws IOException {
        long start = System.nanoTime();
        while (leader() < 0 || !allServing()) {
            if (System.nanoTime() - start > LIMIT.toNanos()) {
                throw new IOException("three servers of this machine have no leader after " + LIMIT);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean allServing() {
        for (PaddockServer server : servers) {
            if (server != null && server.mode() == Mode.NOT_SERVING) {
                return false;
            }
        }
        return true;
    }

    /** Returns the {@code server.N} lines for {@code zoo.cfg}, with ports that are currently free. */
    private static String members() throws IOException {
        StringBuilder lines = new StringBuilder();
        List<ServerSocket> reserved = new ArrayList<>();
        try {
            for (int sid = 1; sid <= SERVERS; sid++) {
                lines.append("server.%d=127.0.0.1:%d:%d%n".formatted(sid, freePort(reserved), freePort(reserved)));
            }
        } finally {
            for (ServerSocket socket : reserved) {
                socket.close();
            }
        }
        return lines.toString();
    }

    private static int freePort(List<ServerSocket> reserved) throws IOException {
        ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        reserved.add(socket);
        return socket.getLocalPort();
    }
}
