package io.paddock.cluster.versions;

import static io.paddock.cluster.versions.Versions.LIMIT;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Reconfiguration;
import io.paddock.client.SaslLogin;
import io.paddock.client.Tls;
import io.paddock.cluster.OrderedWriter;
import io.paddock.common.ErrorCode;
import io.paddock.testsupport.AclEntry;
import io.paddock.testsupport.FileTree;
import io.paddock.testsupport.FourLetterWord;
import io.paddock.testsupport.FreePorts;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.FaultyProxy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows docs/start/trial.md beside ZooKeeper ensembles. Most tests need only two of the three servers. */
class TrialTest {

    private static final long LEADER = 3;
    private static final Duration PAUSE = Duration.ofMillis(20);

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;
    private Trial trial;

    @BeforeEach
    void prepare() {
        trial = new Trial(directory);
    }

    @AfterEach
    void killServers() throws IOException {
        trial.close();
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @Test
    @Tag("long")
    void theReportVerifiesEqualTreesAndThenCatchesAPlantedDifference() throws Exception {
        startPair(Installation.apache(), setup -> {});
        try (AlteringRelay relay = new AlteringRelay(quorumPort(LEADER));
                OrderedWriter load = new OrderedWriter(address(1), "/load", PAUSE)) {
            initBehind(relay);
            trial.start();
            trial.awaitTransactions();
            assertThat(trial.report(0)).contains("\nVERIFIED: ", " 0 mismatched", "no requests");

            plant();
            assertThat(trial.report(4))
                    .contains("\nNOT VERIFIED: The observer's tree differs")
                    .doesNotContain(" 0 mismatched");
            load.finish();
            assertThat(load.reconnects()).isZero();
        }
    }

    /** These members reveal each other only to a session. */
    @Test
    @Tag("long")
    void initWaitsForASlowSession() throws Exception {
        startPair(Installation.apache(), setup -> setup.config("4lw.commands.whitelist", "srvr"));
        try (FaultyProxy proxy = new FaultyProxy(ensemble.server(LEADER).port())) {
            proxy.beforeRequest(
                    1, () -> LockSupport.parkNanos(Duration.ofSeconds(7).toNanos()));

            assertThat(trial.init(ensemble, proxy.connectString()).expectExit(0))
                    .contains("of the voters [1, 2, 3]");
            assertThat(proxy.hasActed()).isTrue();
        }
    }

    /** These members take negative session IDs for TTLs. The operator removes that setting from the observer, as {@code init} advises. */
    @Test
    @Tag("long")
    void theObserverWritesOnlyOnRequestAndLeavesNoLock() throws Exception {
        startPair(
                Installation.apache(),
                setup -> setup.property("zookeeper.extendedTypesEnabled", "true")
                        .property("zookeeper.emulate353TTLNodes", "true"));
        assertThat(trial.init(ensemble, address(LEADER)).expectExit(3)).contains("Paddock refuses these settings");
        trial.edit(text -> text.replace("emulate353TTLNodes=true", ""));
        trial.start();
        try (Client member = Client.open(address(LEADER))) {
            try (RawClient client = RawClient.session(trial.port())) {
                assertThat(client.call(Op.CREATE, Requests.create("/lock", new byte[0], 0))
                                .err())
                        .isEqualTo(ErrorCode.NOT_READ_ONLY.code());
                client.ok(Op.GET_CHILDREN, Requests.read("/", false));
            }
            assertThat(member.blocking().getChildren("/").names()).containsExactly("zookeeper");

            trial.stop();
            trial.edit(text -> text.replace("refuseClientWrites=true", "refuseClientWrites=false"));
            trial.start();
            try (Client client = Client.open(trial.address())) {
                client.blocking().create(NewNode.ephemeral("/lock"));
            }
            eventually(
                    LIMIT,
                    () -> assertThat(member.blocking().getChildren("/").names()).containsExactly("zookeeper"));
        }
    }

    @Test
    @Tag("long")
    void theReportPassesWithNoAuthAndFailsForAProviderThatPaddockLacks() throws Exception {
        startPair(Installation.apache(), setup -> {});
        trial.init(ensemble, address(LEADER), "--allow-writes").expectExit(0);
        assertThat(trial.report(3, "--json")).contains("\"passed\":false", "is not serving");
        trial.start();
        try (RawClient client = RawClient.session(trial.port())) {
            for (String path : List.of("/read", "/written")) {
                client.ok(
                        Op.CREATE, Requests.create(path, new byte[0], List.of(new AclEntry(1, "ip", "192.0.2.1")), 0));
            }
            client.call(Op.GET_DATA, Requests.read("/read", false));
            client.call(
                    Op.MULTI,
                    Requests.multi(List.of(
                            new Requests.Part(Op.CHECK, Requests.pathAndNumber("/", -1)),
                            new Requests.Part(Op.CREATE, Requests.create("/written/child", new byte[0], 0)))));
        }
        assertThat(trial.report(0))
                .contains("NoAuth    2 requests, for /read, /written/child;", "Served    2 requests");
        assertThat(trial.report(0, "--json")).hasLineCount(1).contains("\"passed\":true", "\"served\":2,");

        trial.edit(text -> text + "authProvider.1=com.example.Tokens\n");
        assertThat(trial.report(3)).contains("BLOCKER [custom-provider]", "com.example.Tokens");
    }

    /** The server logs nothing about such a difference, because it cannot tell it from the overlap of a snapshot. */
    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    @Tag("extended")
    void aDifferenceInTheFirstSnapshotIsNeverVerified(Installation zooKeeper) throws Exception {
        startPair(zooKeeper, setup -> {});
        plant();
        try (AlteringRelay relay = new AlteringRelay(quorumPort(LEADER))) {
            initBehind(relay);
            trial.start();
            assertThat(FourLetterWord.metric(trial.port(), "zk_tree_digests_matched"))
                    .isZero();
            assertThat(trial.report(3)).contains("\nNOT VERIFIED: ", "0 transactions compared");

            try (Client client = Client.open(trial.address())) {
                assertThat(client.blocking().getData("/planted").text()).isEqualTo(AlteringRelay.MARK + "1");
            }
            assertThat(trial.report(zooKeeper.hasDigests() ? 4 : 3))
                    .contains(" 0 matched")
                    .contains(
                            zooKeeper.hasDigests()
                                    ? "\nNOT VERIFIED: The observer's tree differs"
                                    : "\nNOT VERIFIED: ZooKeeper 3.5 sends no digests");
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    @Tag("extended")
    void aLoadedEnsembleNoticesNothingAndKeepsNoTrace(Installation zooKeeper) throws Exception {
        create(
                zooKeeper,
                setup -> setup.config("4lw.commands.whitelist", "srvr,mntr").property("jute.maxbuffer", "300000"));
        ensemble.startLedByTheThird(LIMIT);
        Map<Path, String> files = configurationFiles();
        try (Client member = Client.open(address(1));
                OrderedWriter atFollower = new OrderedWriter(address(2), "/follower", PAUSE);
                OrderedWriter atLeader = new OrderedWriter(address(LEADER), "/leader", PAUSE)) {
            String members = member.blocking().getConfig().text();
            assertThat(trial.init(ensemble, ensemble.connectString(), "--allow-writes")
                            .expectExit(0))
                    .contains("observer 127 of the voters [1, 2, 3]", "Plaintext port: " + trial.address())
                    .doesNotContain("Warning");
            trial.start();
            try (OrderedWriter atObserver = new OrderedWriter(trial.address(), "/observer", PAUSE)) {
                atObserver.awaitMoreThan(100, LIMIT);
                atObserver.finish();
            }
            assertThat(trial.report(zooKeeper.hasDigests() ? 0 : 3))
                    .contains(zooKeeper.hasDigests() ? "\nVERIFIED: " : "\nNOT VERIFIED: ZooKeeper 3.5")
                    .contains("Refused   nothing", "synchronized 1 time", "1 new session");
            expectLearners(2, 3);

            sendFailingRequests();
            assertThat(trial.report(3))
                    .contains(
                            "; 3 with an ordinary error", "Refused   1 too_long", "NoAuth    1 request, for /closed;");
            assertThat(trial.log()).doesNotContain("configuration differs", " ERROR ");

            trial.end();
            expectLearners(2, 2);
            for (OrderedWriter load : List.of(atFollower, atLeader)) {
                load.awaitMoreThan(load.completed() + 20, LIMIT);
                load.finish();
                assertThat(load.reconnects()).isZero();
            }
            assertThat(member.blocking().getConfig().text()).isEqualTo(members);
            assertThat(member.blocking().getChildren("/").names())
                    .containsExactlyInAnyOrder("zookeeper", "follower", "leader", "observer", "closed");
        }
        assertThat(configurationFiles()).isEqualTo(files);
    }

    private void sendFailingRequests() throws IOException {
        try (RawClient client = RawClient.session(trial.port())) {
            assertThat(client.session().id() >>> 56).isEqualTo(127);
            client.call(Op.GET_DATA, Requests.read("/missing", false));
            client.call(Op.CREATE, Requests.create("/observer", new byte[0], 0));
            client.call(
                    Op.MULTI,
                    Requests.multi(List.of(
                            new Requests.Part(Op.CHECK, Requests.pathAndNumber("/", -1)),
                            new Requests.Part(Op.DELETE, Requests.delete("/missing", -1)),
                            new Requests.Part(Op.CHECK, Requests.pathAndNumber("/", -1)))));
            client.ok(
                    Op.CREATE, Requests.create("/closed", new byte[0], List.of(new AclEntry(1, "ip", "192.0.2.1")), 0));
            client.call(Op.GET_DATA, Requests.read("/closed", false));
            client.sendRaw(ByteBuffer.allocate(4).putInt(300_001).array());
            client.awaitEnd();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    @Tag("extended")
    void theObserverNeverCountsAsAFollowerAcrossAReconfigAndRestarts(Installation zooKeeper) throws Exception {
        create(zooKeeper, setup -> setup.reconfigurable().keepConfiguration());
        ensemble.startLedByTheThird(LIMIT);
        trial.init(ensemble, ensemble.connectString(), "--allow-writes").expectExit(0);
        trial.start();
        expectLearners(2, 3);

        try (Client client = Client.open(address(LEADER))) {
            List<String> lines = List.of(
                    ensemble.memberLine(1, "participant"),
                    ensemble.memberLine(2, "participant"),
                    ensemble.memberLine(3, "participant"));
            String members = client.blocking()
                    .reconfig(Reconfiguration.incremental(lines, List.of()))
                    .text();
            assertThat(members).doesNotContain("server.127");
            expectObserving();

            trial.stop();
            trial.start();
            expectObserving();

            ensemble.server(LEADER).stop();
            ensemble.awaitServing(LIMIT);
            ensemble.start(LIMIT);
            expectObserving();
            eventually(
                    LIMIT,
                    () -> assertThat(client.blocking().getConfig().text()).isEqualTo(members));
        }
        assertThat(trial.report(zooKeeper.hasDigests() ? 0 : 3)).contains(" 0 mismatched", "synchronized 2 times");
    }

    private void expectObserving() {
        eventually(LIMIT, () -> {
            try (Client client = Client.open(trial.address())) {
                client.blocking().create(NewNode.ephemeral("/e").sequential());
            }
        });
        trial.awaitServing();
        expectLearners(2, 3);
    }

    /** ZooKeeper 3.5 ignores the flag that requires SASL. */
    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    @Tag("extended")
    void theObserverRequiresSaslIfAMembersFlagsDo(Installation zooKeeper) throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="app-secret"; };
                QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="peer-secret"; };
                QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="peer-secret"; };
                """);
        startPair(zooKeeper, setup -> {
            setup.property("java.security.auth.login.config", jaas.toString())
                    .property("zookeeper.sessionRequireClientSASLAuth", "true")
                    .property("zookeeper.authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                    .config("fips-mode", "false");
            List.of("enableSasl", "learnerRequireSasl", "serverRequireSasl")
                    .forEach(key -> setup.config("quorum.auth." + key, "true"));
        });
        assertThat(trial.init(ensemble, address(1), "--allow-writes").expectExit(0))
                .contains("Required authentication: sasl");
        trial.start();

        try (RawClient anonymous = RawClient.session(trial.port())) {
            assertThat(anonymous
                            .call(Op.GET_CHILDREN, Requests.read("/", false))
                            .err())
                    .isEqualTo(ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code());
        }
        try (Client client = Client.builder(trial.address())
                .sasl(SaslLogin.password("app", "app-secret"))
                .open()) {
            expectServed(client.blocking());
        }
        assertThat(trial.report(3)).contains("Refused   1 unauthorized");
    }

    /** The members' plaintext ports are on loopback, so other hosts need a certificate. */
    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    @Tag("extended")
    void theObserverRequiresClientCertificatesIfAMemberDoes(Installation zooKeeper) throws Exception {
        TestAuthority authority = TestAuthority.in(directory.resolve("stores"));
        Path trusted = authority.trustStore("trusted.jks");
        Path servers = authority.keyStore("servers.jks", TestAuthority.localhost("CN=servers"));
        Path app = authority.keyStore("app.jks", TestAuthority.localhost("CN=app"));
        List<Integer> tlsPorts = new ArrayList<>();
        startPair(zooKeeper, setup -> {
            tlsPorts.add(FreePorts.one());
            setup.config("secureClientPort", tlsPorts.get(tlsPorts.size() - 1).toString())
                    .config("secureClientPortAddress", "127.0.0.1")
                    .config("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory")
                    .config("sslQuorum", "true");
            stores("zookeeper.ssl.", servers, trusted).forEach(setup::property);
            stores("ssl.quorum.", servers, trusted).forEach(setup::config);
        });
        List<String> lines = new ArrayList<>(List.of("zookeeper.client.secure=true"));
        stores("zookeeper.ssl.", app, trusted).forEach((key, value) -> lines.add(key + "=" + value));
        Path properties = Files.write(directory.resolve("client.properties"), lines);
        assertThat(trial.init(
                                ensemble,
                                "localhost:" + tlsPorts.get(0),
                                "--allow-writes",
                                "--client-configuration",
                                properties)
                        .expectExit(0))
                .contains("TLS port: 127.0.0.1:" + trial.tlsPort() + ", clientAuth=need")
                .doesNotContain("Plaintext");
        trial.begin();

        Tls tls = Tls.trusting(trusted, TestAuthority.PASSWORD).showing(app, TestAuthority.PASSWORD);
        try (Client client =
                Client.builder("localhost:" + trial.tlsPort()).tls(tls).open()) {
            assertThat(client.blocking().awaitConnected(LIMIT)).as(trial.log()).isTrue();
            expectServed(client.blocking());
        }
        assertThat(FreePorts.isFree(trial.port())).as("no plaintext port").isTrue();
        assertThat(askOverTls(TestAuthority.context(app, trusted))).contains("Mode: observer");
        SSLContext withoutCertificate = TestAuthority.context(trusted, trusted);
        assertThatThrownBy(() -> askOverTls(withoutCertificate)).isInstanceOf(IOException.class);
        assertThat(trial.report(3, "--client-configuration", properties))
                .contains("Refused   1 unsuccessful_handshake", " transactions behind localhost:");
    }

    private String askOverTls(SSLContext context) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", trial.tlsPort())) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private static Map<String, String> stores(String prefix, Path keys, Path trusted) {
        return Map.of(
                prefix + "keyStore.location",
                keys.toString(),
                prefix + "keyStore.password",
                TestAuthority.PASSWORD,
                prefix + "trustStore.location",
                trusted.toString(),
                prefix + "trustStore.password",
                TestAuthority.PASSWORD);
    }

    private static void expectServed(BlockingClient client) throws InterruptedException {
        client.create(NewNode.persistent("/served").data("yes"));
        assertThat(client.getData("/served").text()).isEqualTo("yes");
    }

    private void create(Installation zooKeeper, Consumer<ServerSetup> more) throws IOException {
        ensemble = TestEnsemble.of(directory, Collections.nCopies(3, zooKeeper), 0, more.andThen(Versions::configure));
    }

    private void startPair(Installation zooKeeper, Consumer<ServerSetup> more) throws IOException {
        create(zooKeeper, more);
        ensemble.begin(List.of(1L, LEADER));
        ensemble.awaitServing(LIMIT);
    }

    private String address(long sid) {
        return ensemble.server(sid).connectString();
    }

    private int quorumPort(long sid) throws IOException {
        return Integer.parseInt(ensemble.memberLine(sid, "participant").split(":", -1)[1]);
    }

    private void initBehind(AlteringRelay relay) throws IOException {
        trial.init(ensemble, address(LEADER)).expectExit(0);
        int leaderPort = quorumPort(LEADER);
        trial.edit(text -> text.replace(":" + leaderPort + ":", ":" + relay.port() + ":"));
    }

    private void plant() throws InterruptedException {
        try (Client client = Client.open(address(LEADER))) {
            client.blocking().create(NewNode.persistent("/planted").data(AlteringRelay.MARK + "0"));
        }
    }

    /** ZooKeeper 3.5 calls all learners followers, except in {@code synced_followers}. */
    private void expectLearners(int syncedFollowers, int learners) {
        eventually(
                LIMIT,
                () -> assertThat(ensemble.server(ensemble.leader()).ask("mntr"))
                        .contains("zk_synced_followers\t" + syncedFollowers + "\n")
                        .containsPattern("zk_(learners|followers)\t" + learners + "\n"));
    }

    private Map<Path, String> configurationFiles() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        for (long sid : ensemble.sids()) {
            for (Path file : FileTree.list(ensemble.directoryOf(sid), "zoo.cfg*")) {
                files.put(file, Files.readString(file));
            }
        }
        return files;
    }
}
