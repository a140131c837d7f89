package io.paddock.tests.server.tls;

import static io.paddock.tests.server.tls.SecureServer.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import io.paddock.client.Client;
import io.paddock.client.Tls;
import io.paddock.testsupport.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates that their CA has revoked, in a revocation list that it publishes on this machine. */
@Tag("long")
class RevocationTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper.ssl.crl", "com.sun.net.ssl.checkRevocation"})
    void aClientWithARevokedCertificateIsRefused(String property) throws Exception {
        SecureServer setup = SecureServer.below(folder);
        setup.setup.property(property, "true");
        RevocationServer lists = RevocationServer.getInstance();
        lists.register(setup.authority.bundle());
        CertificateBuilder certificate =
                new CertificateBuilder().addCrlDistributionPoint(lists.getCrlUri(setup.authority.bundle()));
        X509Bundle revoked = setup.authority.issue(certificate.copy().subject("CN=revoked"));
        lists.revoke(revoked, OcspResponder.REVOKED_AT);
        Path good = setup.authority.keyStore("good.pem", certificate.copy().subject("CN=good"));
        Path bad = setup.authority.keyStore("revoked.pem", revoked);
        Path unlisted = setup.authority.keyStore("unlisted.pem", new CertificateBuilder().subject("CN=unlisted"));
        Tls tls = Tls.trusting(setup.authority.trustStore("trusted.pem"), "");
        try (ServerProcess server = setup.setup.start()) {
            exists(setup, tls.showing(good, ""), Duration.ofSeconds(20));
            for (Path store : new Path[] {bad, unlisted}) {
                assertRefused(setup.connectString(), tls.showing(store, ""), "does not trust our certificate");
            }
            assertThat(server.log())
                    .contains("the certificate of the client was revoked")
                    .contains("the revocation status of the certificate of the client is unknown");
        }
    }

    private static void exists(SecureServer server, Tls tls, Duration wait) throws Exception {
        try (Client client = Client.builder(server.connectString())
                .tls(tls)
                .connectionWait(wait)
                .open()) {
            client.blocking().exists("/");
        }
    }
}
