package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The unmodified ZooKeeper client with its Netty socket. */
@Tag("long")
class ZooKeeperClientOverTlsTest {

    private static final int SESSION_MS = 30_000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"p12, TLSv1.3", "jks, TLSv1.2", "pem, TLSv1.3"})
    void theClientConnectsWithEveryStoreTypeAndIsIdentifiedByItsCertificate(String type, String protocol)
            throws Exception {
        SecureServer setup = SecureServer.below(folder, "server." + type, "authority." + type);
        Path own = setup.authority.keyStore(
                "client." + type, new CertificateBuilder().subject("CN=al ice,OU=Dev\\,Ops,O=My Org,C=DE"));
        Path trusted = setup.authority.trustStore("authority-of-client." + type);
        try (ServerProcess server = setup.setup.start();
                Connected client = connected(setup, own, trusted, protocol)) {
            client.zk().create("/mine", new byte[100_000], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            assertThat(client.zk().getData("/mine", false, null)).hasSize(100_000);
            assertThat(client.zk().getACL("/mine", new Stat()))
                    .containsExactly(new ACL(Perms.ALL, new Id("x509", "CN=al ice,OU=Dev\\,Ops,O=My Org,C=DE")));
            assertThat(server.log()).doesNotContain(TestAuthority.PASSWORD);
        }
    }

    @Test
    void theSuperUserIsIdentifiedByTheSubjectOfItsCertificate() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup.config("X509AuthenticationProvider.superUser", "CN=root,O=Ops");
        Path trusted = setup.authority.trustStore("authority.pem");
        Path user = setup.authority.keyStore("user.p12", new CertificateBuilder().subject("CN=user"));
        Path root = setup.authority.keyStore("root.p12", new CertificateBuilder().subject("CN=root,O=Ops"));
        try (ServerProcess server = setup.setup.start()) {
            assertThat(server.isAlive()).isTrue();
            try (Connected client = connected(setup, user, trusted, "TLSv1.3")) {
                client.zk().create("/mine", new byte[] {1}, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            }
            try (Connected client = connected(setup, root, trusted, "TLSv1.3")) {
                assertThat(client.zk().getData("/mine", false, null)).containsExactly(1);
            }
        }
    }

    private record Connected(ZooKeeper zk) implements AutoCloseable {

        @Override
        public void close() {
            try {
                zk.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static Connected connected(SecureServer server, Path own, Path trusted, String protocol)
            throws IOException, InterruptedException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.client.secure", "true");
        config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.protocol", protocol);
        for (List<Object> store : List.of(List.<Object>of("keyStore", own), List.<Object>of("trustStore", trusted))) {
            config.setProperty(
                    "zookeeper.ssl." + store.get(0) + ".location", store.get(1).toString());
            if (!store.get(1).toString().endsWith(".pem")) { // There it would mean that the key is encrypted.
                config.setProperty("zookeeper.ssl." + store.get(0) + ".password", TestAuthority.PASSWORD);
            }
        }
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(
                server.connectString(),
                SESSION_MS,
                event -> {
                    if (event.getState() == KeeperState.SyncConnected) {
                        connected.countDown();
                    }
                },
                config);
        if (!connected.await(20, TimeUnit.SECONDS)) {
            client.close();
            throw new AssertionError("The ZooKeeper client is not connected");
        }
        return new Connected(client);
    }
}
