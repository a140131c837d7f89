package io.paddock.tests.client.examples.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestEnsemble;
import io.paddock.testing.TestServer;
import io.paddock.testing.TestSetup;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Paddock column of the table that compares {@code curator-test} with the testing kit. */
@Timeout(60)
class TestingKitTableTest {

    @Test
    void aServerKeepsItsPortAndItsData(@TempDir Path folder) throws Exception {
        TestSetup setup =
                new TestSetup().directory(folder).set("tickTime", "100").realTime();
        try (TestServer server = TestServer.start(setup)) {
            int port = server.port();
            try (Client client = Client.open(server.connectString())) {
                client.blocking().create(NewNode.persistent("/kept"));
            }
            server.stop();
            server.startAgain();
            assertThat(server.port()).isEqualTo(port);
        }
        try (TestServer server = TestServer.start(setup);
                Client client = Client.open(server.connectString())) {
            assertThat(client.blocking().exists("/kept")).isPresent();
        }
    }

    @Test
    void aTestCanExpireSessions() throws Exception {
        try (TestServer server = TestServer.start();
                CuratorFramework curator =
                        CuratorFrameworkFactory.newClient(server.connectString(), new RetryOneTime(10))) {
            curator.start();
            curator.create().withMode(CreateMode.EPHEMERAL).forPath("/alive");

            server.expire(curator.getZookeeperClient().getZooKeeper().getSessionId());

            try (Client client = Client.open(server.connectString())) {
                assertThat(client.blocking().exists("/alive")).isEmpty();
                long session = client.session().orElseThrow().id();
                server.expire(session);
                assertThat(server.sessions()).doesNotContain(session);
            }
        }
    }

    @PaddockTest
    @Nested
    class WithTheExtension {

        @Test
        void aTestCanAdvanceTheServersClock(TestServer server) throws Exception {
            Duration duration = Duration.ofMinutes(5);
            Client client = Client.open(server.connectString());
            client.connected().get();
            client.abandon().get();
            server.breakConnections();
            assertThat(server.sessions()).hasSize(1);
            server.passTime(duration);
            assertThat(server.sessions()).isEmpty();
        }
    }

    @Test
    void aKilledServerRejoinsTheEnsemble() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(3)) {
            TestServer connected;
            try (Client client = Client.open(ensemble.connectString())) {
                client.connected().get();
                int port = client.session().orElseThrow().server().getPort();
                connected = ensemble.servers().stream()
                        .filter(server -> server.port() == port)
                        .findAny()
                        .orElseThrow();
            }
            assertThat(connected.isServing()).isTrue();
            long id = ensemble.follower().id();
            ensemble.server(id).kill();
            assertThat(ensemble.leader().id()).isNotEqualTo(id);
            ensemble.server(id).startAgain();
            ensemble.awaitServing();
            assertThat(ensemble.servers()).allMatch(TestServer::isServing);
        }
    }
}
