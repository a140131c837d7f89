package io.paddock.cluster.mixed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.cluster.Scribe;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsSettings;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.ServerSetup;
import io.paddock.testsupport.TestAuthority;
import io.paddock.testsupport.TestEnsemble;
import io.paddock.testsupport.network.HighLatencyNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Quorum TLS among Paddock and ZooKeeper servers. */
@Tag("long")
class TlsEnsembleTest {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private TestAuthority authority;
    private final Map<String, String> stores = new HashMap<>();

    @BeforeEach
    void makeStores() throws Exception {
        authority = TestAuthority.in(directory.resolve("stores"));
        Path own = authority.keyStore("servers.p12", TestAuthority.localhost("CN=servers"));
        stores.put("ssl.quorum.keyStore.location", own.toString());
        stores.put("ssl.quorum.keyStore.password", TestAuthority.PASSWORD);
        stores.put(
                "ssl.quorum.trustStore.location",
                authority.trustStore("trusted.p12").toString());
        stores.put("ssl.quorum.trustStore.password", TestAuthority.PASSWORD);
    }

    private void encrypt(ServerSetup setup, String sslQuorum, String portUnification) {
        stores.forEach(setup::config);
        setup.config("tickTime", "500"); // Elections of Apache's servers wait for some.
        setup.config("sslQuorum", sslQuorum);
        setup.config("portUnification", portUnification);
    }

    /**
     * As the manual says it: both are taken everywhere, then everybody encrypts, then nothing else is taken. Server 3 leads until it
     * is restarted, then the one of Apache's with two followers of ours, so that in each round each kind follows the other.
     */
    @Test
    @Tag("extended")
    void anEnsembleIsEncryptedServerByServerUnderLoad() throws Exception {
        String[] step = {"false", "false"};
        List<Installation> members = installations("paddock apache paddock");
        try (TestEnsemble ensemble =
                TestEnsemble.of(directory, members, 0, setup -> encrypt(setup, step[0], step[1]))) {
            ensemble.start(LIMIT);
            try (Scribe scribe = new Scribe(ensemble.connectString(), "/a")) {
                for (List<String> next :
                        List.of(List.of("false", "true"), List.of("true", "true"), List.of("true", "false"))) {
                    step[0] = next.get(0);
                    step[1] = next.get(1);
                    for (long sid : ensemble.sids()) {
                        ensemble.server(sid).stop();
                        ensemble.replace(sid, members.get((int) sid - 1));
                        ensemble.start(LIMIT);
                        scribe.awaitMore(5, LIMIT);
                    }
                }
                scribe.finish();
            }
        }
    }

    @Test
    void aHandshakeMayTakeLongerThanTheConnectTimeout() throws Exception {
        try (HighLatencyNetwork network = new HighLatencyNetwork(Duration.ofMillis(150));
                TestEnsemble ensemble =
                        TestEnsemble.in(network, directory, installations("paddock paddock paddock"), setup -> {
                            encrypt(setup, "true", "false");
                            setup.property("zookeeper.cnxTimeout", "200");
                        })) {
            ensemble.start(LIMIT);
            Eventually.eventually(LIMIT, () -> assertThat(ensemble.leader()).isPositive());
        }
    }

    @Test
    void theElectionPortRejectsAClientCertificate() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory, installations("paddock paddock paddock"), 0, setup -> encrypt(setup, "true", "false"))) {
            ensemble.start(LIMIT);
            int port = electionPort(ensemble);
            connect(port, stores, Duration.ofMillis(200));
            Map<String, String> client = new HashMap<>(stores);
            Path own = authority.keyStore(
                    "client.p12", new CertificateBuilder().subject("CN=client").addSanDnsName("client.example.com"));
            client.put("ssl.quorum.keyStore.location", own.toString());
            assertThatThrownBy(() -> connect(port, client, LIMIT)).isInstanceOf(IOException.class);
            ensemble.server(1)
                    .awaitLog(
                            LIMIT,
                            "failed hostname verification: it is for client.example.com, and the member list has 127.0.0.1");
        }
    }

    @Test
    void serversWithACertificateForEachDirectionFormAnEnsemble() throws Exception {
        TestAuthority clients = TestAuthority.in(directory.resolve("clients"));
        authority.keyStore("servers.p12", TestAuthority.localhost("CN=servers").addExtendedKeyUsageServerAuth());
        Path outgoing = clients.keyStore(
                "outgoing.pem", TestAuthority.localhost("CN=outgoing").addExtendedKeyUsageClientAuth());
        stores.put("ssl.quorum.client.keyStore.location", outgoing.toString());
        stores.put(
                "ssl.quorum.server.trustStore.location",
                clients.trustStore("ca.pem").toString());
        try (TestEnsemble ensemble = TestEnsemble.of(
                directory, installations("paddock paddock"), 0, setup -> encrypt(setup, "true", "false"))) {
            ensemble.start(LIMIT);
            Map<String, String> stranger = new HashMap<>(stores);
            Path wrongCa = authority.keyStore("stranger.pem", TestAuthority.localhost("CN=stranger"));
            stranger.put("ssl.quorum.client.keyStore.location", wrongCa.toString());
            int port = electionPort(ensemble);
            assertThatThrownBy(() -> connect(port, stranger, LIMIT)).isInstanceOf(IOException.class);
        }
    }

    private static int electionPort(TestEnsemble ensemble) throws IOException {
        String line = ensemble.server(1)
                .ask("conf")
                .lines()
                .filter(text -> text.startsWith("server.1="))
                .findFirst()
                .orElseThrow();
        return Integer.parseInt(line.split(":", -1)[2]);
    }

    /** Throws if the other side does not take the certificate, which it may say behind the handshake. */
    private static void connect(int port, Map<String, String> keys, Duration patience) throws Exception {
        TlsContext context = TlsContext.load(TlsSettings.read("ssl.quorum.", keys::get, true));
        try (SSLSocket socket =
                (SSLSocket) context.sslContext().getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.startHandshake();
            socket.setSoTimeout((int) patience.toMillis());
            try {
                if (socket.getInputStream().read() < 0) {
                    throw new IOException("the connection was closed");
                }
            } catch (java.net.SocketTimeoutException staysOpen) {
                // It waits for a greeting.
            }
        }
    }

    private static List<Installation> installations(String kinds) {
        return List.of(kinds.split(" ")).stream()
                .map(kind -> kind.equals("apache") ? Installation.apache() : Installation.paddock())
                .toList();
    }
}
