package io.paddock.interop.failover;

import static io.paddock.interop.failover.PinnedClient.LIMIT;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.interop.login.JaasFile;
import io.paddock.testing.TestEnsemble;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import io.paddock.testsupport.TestAuthority;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ClientInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Identities and local sessions survive a leader change. The tests delay the election, so that their requests arrive during the hold. */
@Tag("long")
class HeldSessionsTest {

    private static final String JAAS = """
            Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_alice="secret"; };
            Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="secret"; };
            """;

    @Test
    @SuppressWarnings("try") // The JAAS file applies to the whole process until it is closed.
    void aTlsClientKeepsItsCertificateAndItsSaslIdentity(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.in(folder);
        TestSetup setup = new TestSetup()
                .keepConnections()
                .set("client.portUnification", "true")
                .set("authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        ZKClientConfig tls = new ZKClientConfig();
        tls.setProperty("zookeeper.client.secure", "true");
        tls.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        tls.setProperty("zookeeper.fips-mode", "false"); // FIPS mode forbids DIGEST-MD5.
        Map.of(
                        "ssl.keyStore.location", authority.keyStore("key.pem", TestAuthority.localhost("CN=both")),
                        "ssl.trustStore.location", authority.trustStore("authority.pem"))
                .forEach((key, store) -> {
                    setup.set(key, store.toString());
                    tls.setProperty("zookeeper." + key, store.toString());
                });
        try (JaasFile jaas = JaasFile.write(folder.resolve("jaas.conf"), JAAS).useHere();
                TestEnsemble ensemble = TestEnsemble.of(3, 0, setup);
                PinnedClient client = new PinnedClient(ensemble.follower().connectString(), tls)) {
            client.await(KeeperState.SaslAuthenticated);
            client.zk().create("/private", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

            TestServer missingVoter = leaveFollowerWithoutQuorum(ensemble);
            assertThat(client.zk().getChildren("/private", false)).isEmpty();
            CompletableFuture<Code> held = client.create("/private/a", CreateMode.PERSISTENT);
            ensemble.reconnect(missingVoter);

            assertThat(held).succeedsWithin(LIMIT).isEqualTo(Code.OK);
            assertThat(client.zk().whoAmI())
                    .contains(new ClientInfo("sasl", "alice"), new ClientInfo("x509", "CN=both"));
            client.syncAndExpectNoDisconnect();
        }
    }

    @Test
    void localSessionsSurviveAndCanUpgradeDuringTheChange() throws Exception {
        TestSetup setup = new TestSetup()
                .keepConnections()
                .set("localSessionsEnabled", "true")
                .set("localSessionsUpgradingEnabled", "true");
        try (TestEnsemble ensemble = TestEnsemble.of(3, 0, setup);
                PinnedClient local = new PinnedClient(ensemble.follower().connectString());
                PinnedClient early = new PinnedClient(ensemble.follower().connectString());
                PinnedClient late = new PinnedClient(ensemble.follower().connectString())) {
            CompletableFuture<Code> racingUpgrade = early.create("/early", CreateMode.EPHEMERAL);
            TestServer missingVoter = leaveFollowerWithoutQuorum(ensemble);
            CompletableFuture<Code> heldUpgrade = late.create("/late", CreateMode.EPHEMERAL);
            CompletableFuture<Code> heldWrite = local.create("/local", CreateMode.PERSISTENT);
            ensemble.reconnect(missingVoter);

            assertThat(racingUpgrade).succeedsWithin(LIMIT).isEqualTo(Code.OK);
            assertThat(heldUpgrade).succeedsWithin(LIMIT).isEqualTo(Code.OK);
            assertThat(heldWrite).succeedsWithin(LIMIT).isEqualTo(Code.OK);
            local.syncAndExpectNoDisconnect();
            early.syncAndExpectNoDisconnect();
            late.syncAndExpectNoDisconnect();
            assertThat(ensemble.leader().sessions())
                    .containsExactlyInAnyOrder(
                            early.zk().getSessionId(), late.zk().getSessionId());
        }
    }

    /** Kills the leader and cuts off the voter that is not {@code ensemble.follower()}. Returns that voter. */
    private static TestServer leaveFollowerWithoutQuorum(TestEnsemble ensemble) {
        TestServer leader = ensemble.leader();
        TestServer follower = ensemble.follower();
        TestServer third = ensemble.servers().stream()
                .filter(server -> server.id() != leader.id() && server.id() != follower.id())
                .findFirst()
                .orElseThrow();
        ensemble.cutOff(third);
        leader.kill();
        eventually(LIMIT, () -> assertThat(follower.isServing()).isFalse());
        return third;
    }
}
