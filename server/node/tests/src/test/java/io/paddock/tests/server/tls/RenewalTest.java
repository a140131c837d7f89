package io.paddock.tests.server.tls;

import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.SessionState;
import io.paddock.client.Tls;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.tls.LiveTls;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates are renewed while the server runs. New connections use them, and existing connections stay open. */
@Tag("long")
class RenewalTest {

    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    @Test
    void completeNewStoresAreReloadedAndBrokenOnesAreIgnored() throws Exception {
        SecureServer setup = SecureServer.below(folder, "server.pem", "authority.pem");
        setup.setup.config("ssl.clientAuth", "none");
        Path inForce = folder.resolve("stores/server.pem");
        Path trusted = setup.authority.trustStore("trusted.pem");
        Path next = setup.authority.keyStore(
                "next.pem",
                TestAuthority.localhost("CN=renewed").notAfter(Instant.now().plus(10, ChronoUnit.DAYS)));
        List<SessionState> states = new CopyOnWriteArrayList<>();
        try (ServerProcess server = setup.setup.start();
                Client client = Client.builder(setup.connectString())
                        .tls(Tls.trusting(trusted, ""))
                        .listener(states::add)
                        .open()) {
            client.blocking().exists("/");
            assertThat(shown(setup.port, trusted)).isEqualTo("CN=server");

            String whole = Files.readString(next);
            Files.writeString(inForce, whole.substring(0, whole.length() / 2));
            server.awaitLog(SOON, "cannot load the changed stores, keeping the previous ones: " + inForce);
            assertThat(shown(setup.port, trusted)).isEqualTo("CN=server");

            Path old = setup.authority.keyStore(
                    "old.pem",
                    TestAuthority.localhost("CN=old").notAfter(Instant.now().minus(1, ChronoUnit.DAYS)));
            Files.move(old, inForce, StandardCopyOption.REPLACE_EXISTING);
            server.awaitLog(SOON, "keeping the previous ones: the certificate in " + inForce + " is not valid today");
            assertThat(shown(setup.port, trusted)).isEqualTo("CN=server");

            Files.move(next, inForce, StandardCopyOption.REPLACE_EXISTING);
            eventually(SOON, () -> assertThat(shown(setup.port, trusted)).isEqualTo("CN=renewed"));
            eventually(
                    SOON,
                    () -> assertThat(server.log())
                            .contains("reloaded the stores for new connections: CN=renewed")
                            .contains("expires on "));
            assertThat(server.ask("mntr")).contains("zk_tls_certificate_days\t9\n");
            client.blocking().exists("/");
            assertThat(states).containsOnlyOnce(SessionState.CONNECTED);
        }
    }

    @Test
    void theDaysLeftAreNegativeOnTheFirstDayAfterExpiry() throws Exception {
        Path expired = TestAuthority.in(folder)
                .keyStore(
                        "expired.pem",
                        TestAuthority.localhost("CN=expired")
                                .notBefore(Instant.now().minus(2, ChronoUnit.DAYS))
                                .notAfter(Instant.now().minus(1, ChronoUnit.HOURS)));
        Map<String, String> keys = Map.of("keyStore.location", expired.toString());
        assertThat(LiveTls.forClients(TlsSettings.read("", keys::get, false)).daysLeft())
                .isEqualTo(-1);
    }

    /** The subject of the certificate that the server shows. */
    private static String shown(int port, Path trusted) throws IOException {
        Map<String, String> keys = Map.of("ssl.trustStore.location", trusted.toString());
        TlsContext context = TlsContext.load(TlsSettings.read("ssl.", keys::get, false));
        try (SSLSocket socket =
                (SSLSocket) context.sslContext().getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.startHandshake();
            X509Certificate certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return certificate.getSubjectX500Principal().getName();
        }
    }
}
