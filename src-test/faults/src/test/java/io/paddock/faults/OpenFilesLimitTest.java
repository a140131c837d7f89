package io.paddock.faults;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.log.LogFile;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Http;
import io.paddock.testsupport.Machine;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.ServerSetup;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections never take the file descriptors that a server needs for its files. */
@Tag("long")
class OpenFilesLimitTest {

    private static final int LIMIT = 300;
    private static final Duration SOON = Duration.ofSeconds(60);

    private final List<Closeable> leaked = new ArrayList<>();
    private final int quorumPort = FreePorts.one();
    private final int electionPort = FreePorts.one();
    private final int adminPort = FreePorts.one();
    private final int metricsPort = FreePorts.one();

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "NIO: {0}")
    @ValueSource(booleans = {false, true})
    void aServerWhosePortsAreAllFloodedKeepsServingItsClients(boolean nio) throws IOException {
        Machine.assumeProgram("sh");
        Machine.assumeAddress("127.0.0.2");
        ServerSetup setup = onlyVoter().property("io.netty.transport.noNative", String.valueOf(nio));
        try (ServerProcess server = setup.start();
                RawClient client = RawClient.session(server.port())) {
            assertThat(leakSessions(server)).isBetween(LIMIT / 4, LIMIT - 1);
            eventually(SOON, () -> assertThat(server.ask("mntr")).containsPattern("connection_rejected\t[1-9]"));
            assertThat(server.log())
                    .contains("Too many open files: refused a client session", LIMIT + " files", "ulimit -n");
            assertThat(get(adminPort, "/commands/ruok")).contains(" 200 ");

            for (int port : List.of(server.port(), adminPort, metricsPort, electionPort, quorumPort)) {
                flood(port);
            }
            Path logs = setup.dataDir().resolve("version-2");
            int logsBefore = LogFile.list(new FileDisk(), logs).size();
            for (int i = 0; LogFile.list(new FileDisk(), logs).size() < logsBefore + 2; i++) {
                client.ok(Op.CREATE, Requests.create("/n" + i, new byte[0], 0));
            }
            eventually(SOON, () -> assertThat(get(metricsPort, "/livez")).contains(" 200 "));
            assertThat(server.log()).doesNotContain("ERROR", "Cannot accept", "Exception");

            closeLeaked();
            eventually(SOON, () -> {
                try (RawClient later = RawClient.session(server.port())) {
                    assertThat(later.session()).isNotNull();
                }
            });
        }
    }

    private ServerSetup onlyVoter() throws IOException {
        ServerSetup setup = Servers.quick(directory)
                .wrappedIn("sh", "-c", "ulimit -n " + LIMIT + "; exec \"$0\" \"$@\"")
                .config("standaloneEnabled", "false")
                .config("server.1", "127.0.0.1:" + quorumPort + ":" + electionPort)
                .config("admin.enableServer", "true")
                .config("admin.serverPort", String.valueOf(adminPort))
                .config("metricsPort", String.valueOf(metricsPort))
                .config("metricsPortAddress", "127.0.0.1")
                .config("snapCount", "20");
        return setup.myid(1);
    }

    /** Returns how many sessions the server has admitted. */
    private int leakSessions(ServerProcess server) throws IOException {
        for (int admitted = 0; ; admitted++) {
            RawClient client = RawClient.session(server.port());
            leaked.add(client::close);
            if (client.session() == null) {
                return admitted;
            }
        }
    }

    /** Connects in a burst, and from enough addresses to pass the limits per address. */
    private void flood(int port) throws IOException {
        for (int i = 0; i < LIMIT / 2; i++) {
            SocketChannel silent = SocketChannel.open();
            leaked.add(silent);
            silent.bind(new InetSocketAddress("127.0.0." + (2 + i % 8), 0)).configureBlocking(false);
            silent.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        }
    }

    private static String get(int port, String path) throws IOException {
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        return Http.raw(port, request, Duration.ofMillis(RawClient.TIMEOUT_MS));
    }

    @AfterEach
    void closeLeaked() throws IOException {
        for (Closeable connection : leaked) {
            connection.close();
        }
        leaked.clear();
    }
}
