package io.paddock.tests.server.admin;

import static io.paddock.testsupport.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.server.admin.Mode;
import io.paddock.server.embedded.Configuration;
import io.paddock.server.embedded.EmbeddedServer;
import io.paddock.server.runtime.PaddockServer;
import io.paddock.server.runtime.machine.Machine;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.storage.FileDisk;
import io.paddock.testing.FragileDisk;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code /livez}, {@code /readyz} and {@code /metrics} through the life of real servers. */
@Tag("long")
class HealthEndpointsTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";
    private static final String SUPER_USER = "Authorization: digest super:secret\r\n";

    @TempDir
    private Path directory;

    private final int port = FreePorts.one();
    private final StoppedClock clock = new StoppedClock();

    /** Moves only when the test sets it. */
    private static final class StoppedClock implements ServerClock {
        private volatile long ms;
        private volatile Runnable onRead = () -> {};

        Machine machine() {
            return new Machine(new FileDisk(), this, wire -> {}, wire -> {});
        }

        /** That thread runs the action each time it has read the clock. */
        void onRead(String thread, Runnable action) {
            onRead = () -> {
                if (Thread.currentThread().getName().startsWith(thread)) {
                    action.run();
                }
            };
        }

        @Override
        public long nowMs(long machineNanos) {
            long now = ms;
            onRead.run();
            return now;
        }

        @Override
        public long wallMs() {
            return System.currentTimeMillis();
        }
    }

    @Test
    void thePortIsOpenFromBeforeTheLoadUntilTheEnd() throws Exception {
        CompletableFuture<Boolean> load = new CompletableFuture<>();
        FragileDisk disk = new FragileDisk(new FileDisk());
        disk.fail("unused", (change, path) -> load.join());
        FutureTask<EmbeddedServer> start = new FutureTask<>(
                () -> EmbeddedServer.start(configuration(port), (thread, cause) -> {}, Machine.with(disk)));
        new Thread(start).start();
        try {
            assertThat(eventually(LIMIT, () -> get(port, "/readyz"))).startsWith("503 loading");
            assertThat(get(port, "/livez")).isEqualTo("200 alive\n");
            assertThat(get(port, "/metrics"))
                    .contains("\nserver_ready 0.0\n", "\nuptime ", "\nbuild_info{")
                    .doesNotContain("znode_count");
        } finally {
            load.complete(false);
        }
        try (EmbeddedServer server = start.get()) {
            assertThat(get(port, "/readyz")).isEqualTo("200 ready: standalone\n");
            CompletableFuture<Void> release = blockReplica(server);
            Thread stop = new Thread(server::close);
            stop.start();
            try {
                eventually(LIMIT, () -> {
                    assertThat(get(port, "/readyz")).isEqualTo("503 stopping\n");
                });
                assertThat(get(port, "/livez")).startsWith("200");
            } finally {
                release.complete(null);
                stop.join();
            }
        }
        assertThatThrownBy(() -> get(port, "/livez")).isInstanceOf(ConnectException.class);
    }

    @Test
    void everyHttpPortHasThePathsAndOnlyTheAdminServerHasMore() throws Exception {
        int admin = FreePorts.one();
        int provider = FreePorts.one();
        try (EmbeddedServer server = EmbeddedServer.start(configuration(port)
                .set("admin.enableServer", "true")
                .set("DigestAuthenticationProvider.superDigest", "super:lK75jTNcA+U9vtVEw5vB51mj/w4=")
                .set("admin.serverPort", Integer.toString(admin))
                .set("metricsProvider.className", "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                .set("metricsProvider.httpHost", HOST)
                .set("metricsProvider.httpPort", Integer.toString(provider)))) {
            assertThat(eventually(LIMIT, () -> get(admin, "/"))).startsWith("303 The console is at /console/");
            for (int each : List.of(port, provider, admin)) {
                assertThat(get(each, "/livez")).startsWith("200");
                assertThat(get(each, "/readyz")).startsWith("200");
                assertThat(get(each, "/metrics")).contains("\nserver_ready 1.0\n", "\nznode_count ", "\njvm_info{");
                assertThat(ask(each, "HEAD /readyz", "")).isEqualTo("200 ");
                assertThat(ask(each, "POST /readyz", "")).startsWith("405");
                assertThat(get(each, "/readyz?%zz")).startsWith("400");
                assertThat(ask(each, "GET /metrics", "Host: other.example\r\nAccept-Language: en\r\n"))
                        .startsWith("403");
            }
            for (String path : List.of("/", "/commands", "/commands/ruok", "/console/", "/metrics/../commands")) {
                assertThat(get(port, path)).startsWith("404");
                assertThat(get(provider, path)).startsWith("404");
            }
            for (String header : List.of("Expect: x", "Expect: 100-continue", "Content-Length: 900000")) {
                try (Socket socket = send(port, ("GET /livez HTTP/1.1\r\n" + header + "\r\n\r\n").repeat(5))) {
                    socket.shutdownOutput();
                    assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                            .startsWith("HTTP/1.1 200 ")
                            .containsOnlyOnce("HTTP/1.1 ");
                }
            }
            assertThat(ask(admin, "POST /commands/drain", SUPER_USER)).startsWith("200");
            assertThat(get(port, "/readyz")).startsWith("503 drained");
            assertThat(get(port, "/metrics")).contains("\nserver_ready 0.0\n");
            assertThat(ask(admin, "POST /commands/undrain", SUPER_USER)).startsWith("200");
            assertThat(get(port, "/readyz")).startsWith("200");
            assertThat(server.failure()).isNull();
        }
    }

    @Test
    void metricsPortExportsMediansAndLeavesMntrUnchanged() throws Exception {
        try (EmbeddedServer server = EmbeddedServer.start(configuration(port));
                Client client = Client.open(server.connectString())) {
            client.create(NewNode.persistent("/a")).get();
            assertThat(get(port, "/metrics")).containsPattern("\nfsynctime\\{quantile=\"0.5\",} \\d");
            assertThat(FourLetterWord.ask(server.clientAddress().getPort(), "mntr"))
                    .contains("zk_avg_fsynctime", "zk_p50_updatelatency")
                    .doesNotContain("quantile", "zk_p50_fsynctime", "jvm_info");
        }
    }

    @Test
    void probesAreAnsweredBesideSlowClientsAndAWaitingScrape() throws Exception {
        List<Socket> slow = new ArrayList<>();
        try (EmbeddedServer server = EmbeddedServer.start(configuration(port))) {
            CompletableFuture<Void> release = blockReplica(server);
            try {
                for (int i = 0; i < 300; i++) {
                    slow.add(send(port, i % 2 == 0 ? "GET /rea" : "GET /metrics HTTP/1.1\r\n\r\n".repeat(20)));
                }
                assertThat(get(port, "/livez")).startsWith("200");
                assertThat(get(port, "/readyz")).isNotEmpty();
            } finally {
                release.complete(null);
            }
            eventually(LIMIT, () -> {
                assertThat(get(port, "/metrics")).contains("\nznode_count ");
            });
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    @Test
    void aServerStaysReadyWhileItHoldsConnectionsButNotWithoutAQuorum() throws Exception {
        List<Integer> peerPorts = FreePorts.some(6);
        List<Integer> ports = FreePorts.some(3);
        List<EmbeddedServer> servers = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                Configuration member =
                        configuration(ports.get(i)).set("initLimit", "10").set("syncLimit", "5");
                for (int j = 0; j < 3; j++) {
                    member.set("server." + (j + 1), HOST + ":" + peerPorts.get(j) + ":" + peerPorts.get(j + 3));
                }
                Path data = Files.createDirectories(directory.resolve("data" + ports.get(i)));
                Files.writeString(data.resolve("myid"), Integer.toString(i + 1));
                servers.add(EmbeddedServer.start(
                        member.set("readonlymode.enabled", "true"),
                        (thread, cause) -> {},
                        i == 0 ? clock.machine() : Machine.real()));
                if (i == 0) {
                    assertThat(get(ports.get(0), "/readyz")).matches("(?s)503 (not serving|read-only): .*");
                }
            }
            for (int each : ports) {
                eventually(LIMIT, () -> {
                    assertThat(get(each, "/readyz")).matches("200 ready: (leader|follower)\n");
                });
            }
            // The replica thread reads the clock before each step, so the hold cannot end while it waits for this
            // probe.
            FutureTask<String> duringHold = new FutureTask<>(() -> get(ports.get(0), "/readyz"));
            PaddockServer survivor = servers.get(0).server();
            clock.onRead("paddock-replica", () -> {
                if (survivor.mode() == Mode.NOT_SERVING) {
                    duringHold.run();
                }
            });
            servers.get(1).kill();
            servers.get(2).kill();
            assertThat(duringHold.get(LIMIT.toSeconds(), SECONDS)).isEqualTo("200 ready: leader change\n");
            eventually(LIMIT, () -> {
                assertThat(get(ports.get(0), "/readyz")).startsWith("503 read-only");
            });
            assertThat(servers.get(0).server().mode()).isEqualTo(Mode.READ_ONLY);
            assertThat(get(ports.get(0), "/readyz?allowReadOnly=true")).startsWith("200 read-only");
            assertThat(get(ports.get(0), "/livez")).startsWith("200");
        } finally {
            servers.forEach(EmbeddedServer::kill);
        }
    }

    @Test
    void theFirstProbeAfterAStallReportsIt() throws Exception {
        try (EmbeddedServer server =
                EmbeddedServer.start(configuration(port), (thread, cause) -> {}, clock.machine())) {
            CompletableFuture<Void> release = blockReplica(server);
            try {
                Semaphore heartbeats = new Semaphore(0);
                clock.onRead("paddock-heartbeat", heartbeats::release);
                // The first may still have waited for an earlier ping.
                assertThat(heartbeats.tryAcquire(2, LIMIT.toSeconds(), SECONDS)).isTrue();
                clock.ms = 10_000;
                assertThat(get(port, "/readyz")).isEqualTo("503 stalled: a server thread has not responded for 10 s\n");
                assertThat(get(port, "/livez")).isEqualTo("200 alive\n");
                clock.ms = 60_000;
                assertThat(get(port, "/livez")).startsWith("503 stalled");
            } finally {
                release.complete(null);
            }
            eventually(LIMIT, () -> {
                assertThat(get(port, "/readyz")).isEqualTo("200 ready: standalone\n");
            });
        }
    }

    @Test
    void aFatalErrorFailsBothProbes() throws Exception {
        FragileDisk disk = new FragileDisk(new FileDisk());
        try (EmbeddedServer server =
                        EmbeddedServer.start(configuration(port), (thread, cause) -> {}, Machine.with(disk));
                Client client = Client.open(server.connectString())) {
            client.create(NewNode.persistent("/a")).get();
            disk.fail("Input/output error");
            var lost = client.create(NewNode.persistent("/b"));
            eventually(LIMIT, () -> {
                assertThat(get(port, "/livez")).startsWith("503 failed");
            });
            assertThat(get(port, "/readyz")).startsWith("503 failed");
            server.kill();
            client.abandon().get(); // Otherwise the request would wait for the session timeout.
            assertThatThrownBy(lost::get).isNotNull();
        }
    }

    @Test
    void aPortInUseFailsTheStartAndNamesTheKey() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> EmbeddedServer.start(configuration(taken.getLocalPort())))
                    .hasMessageContaining("Cannot open the metrics port on " + HOST + ":" + taken.getLocalPort())
                    .hasMessageEndingWith("or change metricsPort");
        }
    }

    private Configuration configuration(int metricsPort) {
        return new Configuration()
                .dataDir(directory.resolve("data" + metricsPort))
                .clientPort(FreePorts.one())
                .set("clientPortAddress", HOST)
                .set("admin.enableServer", "false")
                .set("4lw.commands.whitelist", "mntr")
                .set("preAllocSize", "64")
                .set("metricsPortAddress", HOST)
                .set("metricsPort", Integer.toString(metricsPort));
    }

    /** The replica thread waits until the result is completed. */
    private static CompletableFuture<Void> blockReplica(EmbeddedServer server) {
        CompletableFuture<Void> release = new CompletableFuture<>();
        server.server().parts().replicaThread().post(release::join);
        return release;
    }

    private static String get(int port, String path) throws IOException {
        return ask(port, "GET " + path, "");
    }

    /** Returns the status and the body. Shuts down its output after the request, as {@code nc} does. */
    private static String ask(int port, String request, String headers) throws IOException {
        try (Socket socket = send(port, request + " HTTP/1.1\r\nConnection: close\r\n" + headers + "\r\n")) {
            if (request.startsWith("GET")) {
                socket.shutdownOutput();
            }
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return response.substring(9, 13) + response.substring(response.indexOf("\r\n\r\n") + 4);
        }
    }

    private static Socket send(int port, String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) LIMIT.toMillis());
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return socket;
    }
}
