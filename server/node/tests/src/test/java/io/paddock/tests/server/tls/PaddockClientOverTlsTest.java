package io.paddock.tests.server.tls;

import static io.paddock.tests.server.tls.SecureServer.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.Tls;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Paddock's client over TLS: successful connections, and the error messages of failed ones. */
@Tag("long")
class PaddockClientOverTlsTest {

    @TempDir
    private Path folder;

    @Test
    void oneServerAcceptsTlsAndPlaintextClientsAndExplainsFailedHandshakes() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup.config("client.portUnification", "true");
        Path trusted = setup.authority.trustStore("trusted.pem");
        Path own = setup.authority.keyStore("own.pem", new CertificateBuilder().subject("CN=client"));
        Tls tls = Tls.trusting(trusted, "").showing(own, "");
        try (ServerProcess server = setup.setup.start()) {
            assertThat(whoAmI(setup.connectString(), tls)).contains("x509:CN=client");
            String both = "localhost:" + server.port();
            assertThat(whoAmI(both, tls)).contains("x509:CN=client");
            assertThat(whoAmI(both, null)).isEqualTo("ip:127.0.0.1");

            assertRefused(setup.connectString(), null, "this port requires TLS");
            assertRefused(setup.connectString(), Tls.trusting(trusted, ""), "requires a client certificate");
            assertRefused(
                    setup.connectString(),
                    Tls.ofPlatform().showing(own, ""),
                    "signed by a CA that is not in the trust store");
            assertThat(server.log())
                    .contains(": the client does not speak TLS")
                    .contains(": the client presented no certificate");
        }
    }

    /** The server moves short reads and responses to arrays, so a long record can arrive in both kinds of buffer. */
    @Test
    void shortAndLongValuesArriveUnchanged() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        Path own = setup.authority.keyStore("own.pem", new CertificateBuilder().subject("CN=client"));
        Tls tls = Tls.trusting(setup.authority.trustStore("trusted.pem"), "").showing(own, "");
        Random random = new Random(1);
        try (ServerProcess server = setup.setup.start();
                Client client = open(setup.connectString(), tls, Duration.ofSeconds(20))) {
            client.blocking().create(NewNode.persistent("/value"));
            for (int round = 0; round < 200; round++) {
                byte[] value = new byte[round == 100 ? 512 << 10 : random.nextInt(1 << random.nextInt(17))];
                random.nextBytes(value);
                client.blocking().setData("/value", value, -1);
                assertThat(client.blocking().getData("/value").data()).isEqualTo(value);
            }
            assertThat(server.log()).doesNotContain("Exception");
        }
    }

    @Test
    void eachPortCountsItsOwnConnections() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup.config("maxClientCnxns", "2");
        Path own = setup.authority.keyStore("own.pem", new CertificateBuilder().subject("CN=client"));
        Tls tls = Tls.trusting(setup.authority.trustStore("trusted.pem"), "").showing(own, "");
        try (ServerProcess server = setup.setup.start();
                Client first = open(setup.connectString(), tls, Duration.ofSeconds(20));
                Client second = open(setup.connectString(), tls, Duration.ofSeconds(20))) {
            first.blocking().exists("/");
            second.blocking().exists("/");
            assertThat(whoAmI("localhost:" + server.port(), null)).isEqualTo("ip:127.0.0.1");
        }
    }

    @Test
    void aClientCanBeIdentifiedByASubjectAlternativeName() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup
                .config("ssl.x509.clientCertIdType", "SAN")
                .config("ssl.x509.clientCertIdSanMatchType", "6")
                .config("ssl.x509.clientCertIdSanMatchRegex", "^spiffe:")
                .config("ssl.x509.clientCertIdSanExtractRegex", "^spiffe://([^/]+)/(.*)$")
                .config("ssl.x509.clientCertIdSanExtractMatcherGroupIndex", "2");
        CertificateBuilder app = new CertificateBuilder()
                .subject("CN=any")
                .addSanUriName("https://app.example.com")
                .addSanUriName("spiffe://example.com/app/7");
        Tls tls = Tls.trusting(setup.authority.trustStore("trusted.pem"), "");
        Path one = setup.authority.keyStore("one.pem", app.copy());
        Path two = setup.authority.keyStore("two.pem", app.copy().addSanUriName("spiffe://example.com/other"));
        try (ServerProcess server = setup.setup.start();
                Client client = open(setup.connectString(), tls.showing(one, ""), Duration.ofSeconds(20))) {
            Acl own = new Acl(Acl.ALL, new AuthId("x509", "app/7"));
            client.blocking().create(NewNode.persistent("/of-app").acl(List.of(own)));
            assertThat(client.blocking().getData("/of-app").text()).isEmpty();
            assertThat(whoAmI(setup.connectString(), tls.showing(one, ""))).isEqualTo("ip:127.0.0.1,x509:app/7");
            assertThat(whoAmI(setup.connectString(), tls.showing(two, "")))
                    .as("a certificate with two names that fit")
                    .isEqualTo("ip:127.0.0.1");
            assertThat(server.isAlive()).isTrue();
        }
    }

    @Test
    void aClientExplainsWhyItRejectsTheServersCertificate() throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup.config("ssl.clientAuth", "none");
        Tls tls = Tls.trusting(setup.authority.trustStore("trusted.pem"), "");
        setup.store(
                "keyStore",
                setup.authority.keyStore(
                        "elsewhere.p12",
                        new CertificateBuilder().subject("CN=x").addSanDnsName("elsewhere.example.com")));
        try (ServerProcess server = setup.setup.start()) {
            assertRefused(setup.connectString(), tls, "failed hostname verification");
            assertThat(whoAmI(setup.connectString(), tls.withoutNameCheck())).isEqualTo("ip:127.0.0.1");
            assertRefused("localhost:" + server.port(), tls, "closed the connection during the TLS handshake");
            assertThat(server.log()).contains("sent a TLS handshake to a plaintext port");
        }
        Instant yesterday = Instant.now().minus(1, ChronoUnit.DAYS);
        setup.store(
                "keyStore",
                setup.authority.keyStore(
                        "old.p12", TestAuthority.localhost("CN=x").notAfter(yesterday)));
        try (ServerProcess server = setup.setup.start()) {
            assertRefused(setup.connectString(), tls, "has expired");
            assertThat(server.log()).contains("expired on").contains("reloaded without a restart");
        }
    }

    /** All identities, as the server names them. */
    private static String whoAmI(String server, Tls tls) throws Exception {
        try (Client client = open(server, tls, Duration.ofSeconds(20))) {
            return String.join(
                    ",",
                    client.whoAmI().get().stream()
                            .map(id -> id.scheme() + ":" + id.id())
                            .toList());
        }
    }

    private static Client open(String server, Tls tls, Duration wait) throws Exception {
        var builder =
                Client.builder(server).sessionTimeout(Duration.ofSeconds(30)).connectionWait(wait);
        return (tls == null ? builder : builder.tls(tls)).open();
    }
}
