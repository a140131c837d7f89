package io.paddock.tests.server.tls;

import static io.paddock.tests.server.tls.SecureServer.assertRefused;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.handler.ssl.OpenSsl;
import io.netty.pkitesting.CertificateBuilder;
import io.paddock.client.Client;
import io.paddock.client.Tls;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code ssl.sslProvider=OPENSSL}, with the library that the distribution has for Linux. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the native TLS library for Linux")
@Tag("long")
class NativeEngineTest {

    private static final Duration SOON = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private SecureServer setup;
    private Tls trusting;

    @BeforeEach
    void prepare() throws Exception {
        assumeTrue(OpenSsl.isAvailable(), "this machine cannot load the library");
        setup = SecureServer.below(folder, "server.pem", "authority.pem");
        setup.setup.config("ssl.sslProvider", "OPENSSL");
        trusting = Tls.trusting(setup.authority.trustStore("trusted.pem"), "");
    }

    private Tls showing(CertificateBuilder certificate) throws Exception {
        return trusting.showing(setup.authority.keyStore("own.pem", certificate), "");
    }

    private Client open() throws Exception {
        return Client.builder(setup.connectString())
                .tls(showing(TestAuthority.localhost("CN=app")))
                .open();
    }

    @Test
    void theNativeEngineAcceptsTheSameClientsAsTheJdkAndReloadsStores() throws Exception {
        setup.setup.config("ssl.clientHostnameVerification", "true");
        try (ServerProcess server = setup.setup.start();
                Client client = open()) {
            assertThat(server.log()).contains("; native engine");
            assertThat(client.whoAmI().get()).anyMatch(who -> who.id().equals("CN=app"));

            String at = setup.connectString();
            assertRefused(at, null, "this port requires TLS");
            assertRefused(at, trusting, "requires a client certificate");
            assertRefused(
                    at,
                    showing(TestAuthority.localhost("CN=old")
                            .notAfter(Instant.now().minusSeconds(60))),
                    "our certificate");
            assertRefused(at, showing(new CertificateBuilder().subject("CN=elsewhere")), "certificate");
            eventually(
                    SOON,
                    () -> assertThat(server.log())
                            .contains("the client does not speak TLS", "the client presented no certificate")
                            .containsPattern(
                                    "has expired .*It presented 'CN=old', signed by 'CN=Authority of a test'. Renew it")
                            .contains("it is for elsewhere, and not for 127.0.0.1"));

            setup.authority.keyStore("server.pem", new CertificateBuilder().subject("CN=renewed"));
            eventually(SOON, () -> assertThat(server.log()).containsPattern("reloaded the stores.*; native engine"));
            assertRefused(at, trusting, "It presented 'CN=renewed'");
            assertThat(client.blocking().exists("/")).isPresent();
        }
    }

    @Test
    void theJdkEngineIsUsedIfTheNativeOneWouldAllowADisabledCipherSuite() throws Exception {
        setup.setup.config("ssl.ciphersuites", "TLS_AES_256_GCM_SHA384");
        try (ServerProcess server = setup.setup.start();
                Client client = open()) {
            assertThat(server.log()).contains("using the JDK engine instead: ssl.ciphersuites has only some");
            assertThat(client.blocking().exists("/")).isPresent();
        }
    }
}
