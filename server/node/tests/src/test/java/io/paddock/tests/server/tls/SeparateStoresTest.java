package io.paddock.tests.server.tls;

import static io.paddock.tests.server.tls.SecureServer.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.client.Client;
import io.paddock.client.Tls;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.config.ConfigResult;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.ServerConfigReader;
import io.paddock.server.tls.LiveTls;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stores for each direction, {@code client.keyStore} and {@code server.trustStore}, with certificates that serve only one. */
class SeparateStoresTest {

    private static final String QUORUM = "ssl.quorum.";

    @TempDir
    private Path folder;

    /** Signs the servers' certificates. It stands for a public CA, so it also signs client certificates for strangers. */
    private TestAuthority servers;

    private TestAuthority clients;

    @BeforeEach
    void createAuthorities() {
        servers = TestAuthority.in(folder.resolve("servers"));
        clients = TestAuthority.in(folder.resolve("clients"));
    }

    private static CertificateBuilder forClient() {
        return TestAuthority.localhost("CN=app").addExtendedKeyUsageClientAuth();
    }

    private Map<String, String> stores(String prefix) throws Exception {
        CertificateBuilder server = TestAuthority.localhost("CN=server").addExtendedKeyUsageServerAuth();
        return new HashMap<>(Map.of(
                prefix + "keyStore.location",
                        servers.keyStore("server.pem", server).toString(),
                prefix + "trustStore.location", servers.trustStore("ca.pem").toString(),
                prefix + "client.keyStore.location",
                        clients.keyStore("app.p12", forClient()).toString(),
                prefix + "client.keyStore.password", TestAuthority.PASSWORD,
                prefix + "server.trustStore.location",
                        clients.trustStore("ca.pem").toString()));
    }

    private static TlsSettings quorum(Map<String, String> keys) throws TlsProblem {
        return TlsSettings.read(QUORUM, keys::get, true);
    }

    @Test
    void eachDirectionPresentsAndTrustsOnlyItsOwnStores() throws Exception {
        Map<String, String> keys = stores(QUORUM);
        TlsContext member = TlsContext.load(quorum(keys));
        Handshake.between(member, member, "localhost");

        Map<String, String> stranger = new HashMap<>(keys);
        stranger.put(
                QUORUM + "client.keyStore.location",
                servers.keyStore("stranger.pem", forClient()).toString());
        TlsContext wrongClient = TlsContext.load(quorum(stranger));
        assertThatThrownBy(() -> Handshake.between(wrongClient, member, "localhost"))
                .isInstanceOf(SSLException.class);

        stranger.put(
                QUORUM + "keyStore.location",
                clients.keyStore("impostor.pem", TestAuthority.localhost("CN=impostor"))
                        .toString());
        TlsContext wrongServer = TlsContext.load(quorum(stranger));
        assertThatThrownBy(() -> Handshake.between(member, wrongServer, "localhost"))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void everyStoreIsWatchedAndTheClientCertificateCountsForTheExpiry() throws Exception {
        Map<String, String> keys = stores(QUORUM);
        clients.keyStore("app.p12", forClient().notAfter(Instant.now().plus(Duration.ofHours(1))));
        servers.keyStore(
                "server.pem",
                TestAuthority.localhost("CN=server").notAfter(Instant.now().plus(Duration.ofDays(9))));

        assertThat(quorum(keys).files()).hasSize(4).doesNotHaveDuplicates();
        assertThat(LiveTls.forServers(quorum(keys), (certificate, host) -> {}).daysLeft())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"client.keyStore.location", "server.trustStore.location"})
    void anUnusableStoreIsNamedAndNeverReplacedByTheCommonStore(String name) throws Exception {
        Map<String, String> keys = stores(QUORUM);
        keys.put(QUORUM + name, folder.resolve("missing.pem").toString());

        assertThat(TlsContext.problems(quorum(keys)))
                .extracting(TlsProblem::key)
                .containsExactly(QUORUM + name);
        assertThat(LiveTls.forServers(quorum(keys), (certificate, host) -> {}).refusal())
                .contains("missing.pem");
    }

    @Test
    void theAdminServerChecksOperatorsAgainstTheTrustStoreForIncomingConnections() throws Exception {
        Map<String, String> keys = stores(QUORUM);
        keys.putAll(Map.of("admin.forceHttps", "true", "admin.needClientAuth", "true"));
        ConfigResult result = read(keys);

        assertThat(result.problems()).isEmpty();
        assertThat(config(result).admin().tls().trustStore().location()).isEqualTo(folder.resolve("clients/ca.pem"));
    }

    @Test
    void withoutATrustStoreNoPortAcceptsTheCertificatesOfTheJvmsDefaultCas() throws Exception {
        Map<String, String> keys = stores("ssl.");
        keys.putAll(stores(QUORUM));
        keys.keySet().removeIf(key -> key.contains("trustStore"));
        keys.putAll(Map.of("secureClientPort", "0", "admin.forceHttps", "true", "admin.needClientAuth", "true"));
        ServerConfig config = config(read(keys));

        assertThat(LiveTls.forClients(config.tls().clients()).refusal()).contains("ssl.trustStore.location is not set");
        assertThat(config.admin().httpEnabled()).isFalse();

        keys.put("ssl.clientAuth", "want");
        TlsSettings optional = config(read(keys)).tls().clients();
        assertThat(optional.clientCertificate()).isEqualTo(TlsSettings.ClientCertificate.NONE);
        assertThat(LiveTls.forClients(optional).refusal()).isNull();
    }

    private ConfigResult read(Map<String, String> keys) {
        Map<String, String> all = new HashMap<>(keys);
        all.putAll(Map.of("dataDir", folder.toString(), "clientPort", "0"));
        return ServerConfigReader.read(null, all, new Properties());
    }

    private static ServerConfig config(ConfigResult result) {
        return ((ConfigResult.Accepted) result).config();
    }

    @Test
    @Tag("long")
    void theClientPortAdmitsOnlyTheCasOfItsOwnTrustStoreAndReloadsIt() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        stores("ssl.").forEach(setup.setup::config);
        Properties properties = new Properties();
        properties.putAll(stores("zookeeper.ssl."));
        // A client that shares the server's properties must not need the server's files.
        for (String name : List.of("keyStore", "server.trustStore")) {
            properties.put(
                    "zookeeper.ssl." + name + ".location",
                    folder.resolve("unreadable.pem").toString());
        }
        Tls app = Tls.ofProperties(properties);
        Tls stranger = app.showing(servers.keyStore("stranger.pem", forClient()), "");
        try (ServerProcess server = setup.setup.start()) {
            assertServed(setup, app);
            assertRefused(setup.connectString(), stranger, "certificate");

            Files.move(
                    servers.trustStore("next.pem"), folder.resolve("clients/ca.pem"), StandardCopyOption.ATOMIC_MOVE);
            server.awaitLog(Duration.ofSeconds(20), "TLS for clients: reloaded the stores");
            assertServed(setup, stranger);
            assertRefused(setup.connectString(), app, "certificate");
        }
    }

    private static void assertServed(SecureServer setup, Tls tls) throws Exception {
        try (Client client = Client.builder(setup.connectString()).tls(tls).open()) {
            assertThat(client.blocking().whoAmI()).anyMatch(who -> who.id().equals("CN=app"));
        }
    }
}
