package io.paddock.cluster.versions;

import static io.paddock.cluster.versions.Versions.LIMIT;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.Contents;
import io.paddock.cluster.Scribe;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import io.paddock.testsupport.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each ZooKeeper version leads Paddock and follows it, and its ensemble moves to Paddock and back. */
@Tag("long")
class VersionMatrixTest {

    /** ZooKeeper sends a DIFF of at most 500 transactions here. At this pace a restart has 50 s for that. */
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(100);

    private static final String JAAS = """
            QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="secret"; };
            QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="peer" password="secret"; };
            """;

    private enum Sync {
        DIFF,
        TRUNC,
        SNAP;

        /** Reads the log of a ZooKeeper leader or learner. The leader logs no TRUNC at level INFO. */
        static Sync shownBy(String log) {
            if (log.contains("Sending snapshot") || log.contains("Getting a snapshot")) {
                return SNAP;
            } else if (log.contains("Sending DIFF") || log.contains("Getting a diff")) {
                return DIFF;
            }
            assertThat(log).containsAnyOf("Synchronizing with", "Truncating log");
            return TRUNC;
        }
    }

    private final Installation paddock = Installation.paddock();

    @TempDir
    private Path directory;

    private TestEnsemble ensemble;

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    @Tag("extended")
    void anEnsembleMovesToPaddockAndBackUnderWrites(Installation zooKeeper) throws Exception {
        try (TestEnsemble servers = TestEnsemble.of(
                directory, List.of(zooKeeper, zooKeeper, zooKeeper), 0, VersionMatrixTest::reconfigurable)) {
            ensemble = servers;
            ensemble.start(LIMIT);
            exceedCommitLog();
            EveryWrite writes = new EveryWrite(ensemble);
            try (Scribe there = new Scribe(ensemble.connectString(), "/there", WRITE_INTERVAL)) {
                List<String> acknowledged = roll(paddock, there, writes);
                try (Scribe back = new Scribe(ensemble.connectString(), "/back", WRITE_INTERVAL)) {
                    acknowledged.addAll(roll(zooKeeper, back, writes));
                    Contents.expectEqual(ensemble, acknowledged);
                }
            }
        }
    }

    /** A leader that still had its whole history in memory would send an empty server a DIFF. */
    private void exceedCommitLog() throws IOException {
        int writes = 600;
        try (RawClient client = RawClient.session(ensemble.server(1).port())) {
            for (int i = 0; i < writes; i++) {
                client.send(Op.SET_DATA, Requests.setData("/", new byte[1], i));
            }
            for (int i = 0; i < writes; i++) {
                assertThat(client.receiveReply().err()).isZero();
            }
            client.ok(Op.CLOSE_SESSION, Requests.EMPTY);
        }
    }

    private static void reconfigurable(ServerSetup setup) {
        Versions.configure(setup);
        setup.keepConfiguration().reconfigurable();
    }

    /** Replaces the followers and then the leader. Returns what was acknowledged, and the ephemeral znode of the writer's session. */
    private List<String> roll(Installation next, Scribe scribe, EveryWrite writes) throws Exception {
        long leader = ensemble.leader();
        List<Long> followers = ensemble.othersThan(leader);
        long first = followers.get(0);
        long second = followers.get(1);

        replace(first, next, scribe);
        expectStartBy(Sync.DIFF, first);
        writes.sendThroughEachServer();
        changeRole(second, "observer", first);
        scribe.awaitMore(5, LIMIT);
        changeRole(second, "participant", second);

        replace(second, next, scribe);
        // Not always by DIFF: a change of role can leave the log of ZooKeeper 3.8.4 out of order, and Paddock then
        // fetches a snapshot.
        ensemble.start(LIMIT);
        ensemble.server(second).kill();
        DataFiles.of(ensemble, second).deleteAll();
        expectStartBy(Sync.SNAP, second);

        replace(leader, next, scribe);
        ensemble.start(LIMIT);
        writes.sendThroughEachServer();
        List<String> acknowledged = scribe.finish();
        acknowledged.addAll(writes.created());
        Contents.expectEqual(ensemble, acknowledged);
        return acknowledged;
    }

    private void replace(long sid, Installation next, Scribe scribe) throws Exception {
        ensemble.server(sid).stop();
        ensemble.replace(sid, next);
        scribe.awaitMore(5, LIMIT);
    }

    private void changeRole(long sid, String role, long through) throws IOException {
        String line = ensemble.memberLine(sid, role);
        // ZooKeeper may close the connection instead of responding, and a leader may not count the server as
        // synchronized yet.
        eventually(LIMIT, () -> {
            try (RawClient client = RawClient.session(ensemble.server(through).port())) {
                if (!configuration(client).contains(line)) {
                    client.ok(Op.RECONFIG, Requests.reconfig(line, null, null, -1));
                }
            }
        });
        ensemble.awaitMode(sid, role.replace("participant", "follower"), LIMIT);
        for (long each : ensemble.sids()) {
            eventually(LIMIT, () -> {
                try (RawClient client = RawClient.session(ensemble.server(each).port())) {
                    assertThat(configuration(client)).contains(line);
                }
            });
        }
    }

    private static String configuration(RawClient client) throws IOException {
        return client.ok(Op.GET_DATA, Requests.read("/zookeeper/config", false))
                .in()
                .string();
    }

    /** A Paddock leader sends ZooKeeper a SNAP where ZooKeeper sends TRUNC (decision 0011). */
    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void aFormerLeaderDiscardsWhatOnlyItHasLogged(Installation zooKeeper) throws Exception {
        try (TestEnsemble servers =
                TestEnsemble.of(directory, List.of(zooKeeper, zooKeeper, paddock), 0, Versions::configure)) {
            ensemble = servers;
            ensemble.startLedByTheThird(LIMIT);
            assertThat(ensemble.leader()).isEqualTo(3);
            loseLeaderWith("/orphan1", zooKeeper);
            expectStartBy(Sync.TRUNC, 3);

            long leader = ensemble.leader();
            loseLeaderWith("/orphan2", paddock);
            expectStartBy(Sync.SNAP, leader);
            assertThat(Contents.expectEqual(ensemble, List.of("/before-1", "/before-2")))
                    .doesNotContainKeys("/orphan1", "/orphan2");
        }
    }

    /** The leader logs that create alone and dies. The other servers then elect a leader, as servers of that installation. */
    private void loseLeaderWith(String orphan, Installation survivors) throws Exception {
        long leader = ensemble.leader();
        List<Long> others = ensemble.othersThan(leader);
        try (RawClient client = RawClient.session(ensemble.server(leader).port())) {
            client.ok(Op.CREATE, Requests.create(orphan.replace("orphan", "before-"), null, 0));
            for (long sid : others) {
                ensemble.server(sid).hang(); // The leader would notice a kill at once.
            }
            client.send(Op.CREATE, Requests.create(orphan, null, 0));
            eventually(
                    LIMIT,
                    () -> assertThat(DataFiles.of(ensemble, leader).logContains(orphan))
                            .isTrue());
            ensemble.server(leader).kill();
        }
        ensemble.kill(others);
        for (long sid : others) {
            ensemble.replace(sid, survivors);
            ensemble.server(sid).begin();
        }
        ensemble.awaitServing(LIMIT);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource(Versions.UNDER_TEST)
    void eitherProductLeadsWithTlsAndSasl(Installation zooKeeper) throws Exception {
        TestAuthority authority = TestAuthority.in(directory.resolve("stores"));
        Path keys = authority.keyStore("servers.jks", TestAuthority.localhost("CN=servers"));
        Path trusted = authority.trustStore("trusted.jks");
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), JAAS);
        try (TestEnsemble servers = TestEnsemble.of(
                directory, List.of(paddock, paddock, zooKeeper), 0, setup -> secure(setup, keys, trusted, jaas))) {
            ensemble = servers;
            ensemble.startLedByTheThird(LIMIT);
            assertThat(ensemble.leader()).isEqualTo(3);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/secured", WRITE_INTERVAL)) {
                scribe.awaitMore(5, LIMIT);
                replace(3, zooKeeper, scribe);
                ensemble.start(LIMIT);
                assertThat(ensemble.mode(3)).isEqualTo("follower");
                scribe.awaitMore(5, LIMIT);
                Contents.expectEqual(ensemble, scribe.finish());
            }
        }
    }

    private static void secure(ServerSetup setup, Path keys, Path trusted, Path jaas) {
        Versions.configure(setup);
        setup.config("sslQuorum", "true")
                .config("ssl.quorum.keyStore.location", keys.toString())
                .config("ssl.quorum.keyStore.password", TestAuthority.PASSWORD)
                .config("ssl.quorum.trustStore.location", trusted.toString())
                .config("ssl.quorum.trustStore.password", TestAuthority.PASSWORD)
                .config("quorum.auth.enableSasl", "true")
                .config("quorum.auth.learnerRequireSasl", "true")
                .config("quorum.auth.serverRequireSasl", "true")
                .config("fips-mode", "false") // Otherwise 3.9 does not use DIGEST-MD5.
                .property("java.security.auth.login.config", jaas.toString());
    }

    /** Starts a server whose product is not the leader's. ZooKeeper's log shows how the two have synchronized. */
    private void expectStartBy(Sync sync, long sid) throws IOException {
        boolean zooKeeperLeads = ensemble.server(sid).installation().isPaddock();
        long witness = zooKeeperLeads ? ensemble.leader() : sid;
        int before = ensemble.server(witness).log().length();
        ensemble.start(LIMIT);
        String log = ensemble.server(witness).log().substring(before);
        assertThat(Sync.shownBy(log)).as(log).isEqualTo(sync);
    }
}
