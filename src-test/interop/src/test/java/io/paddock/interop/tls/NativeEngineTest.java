package io.paddock.interop.tls;

import static io.paddock.interop.tls.SecureServer.assertRefused;
import static io.paddock.testsupport.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandler;
import io.netty.pkitesting.CertificateBuilder;
import io.paddock.client.Client;
import io.paddock.client.Tls;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.tls.NativeEngines;
import io.paddock.testsupport.ServerProcess;
import io.paddock.testsupport.TestAuthority;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code ssl.sslProvider=OPENSSL}, with the library that the distribution has for Linux. */
@EnabledOnOs(OS.LINUX)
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
    void itLetsInWhomJavaLetsInAndTakesUpNewFiles() throws Exception {
        setup.setup.config("ssl.clientHostnameVerification", "true");
        try (ServerProcess server = setup.setup.start();
                Client client = open()) {
            assertThat(server.log()).contains("; native engine");
            assertThat(client.whoAmI().get()).anyMatch(who -> who.id().equals("CN=app"));

            String at = setup.connectString();
            assertRefused(at, null, "closed the connection");
            assertRefused(at, trusting, "wants a certificate");
            assertRefused(
                    at,
                    showing(TestAuthority.localhost("CN=old")
                            .notAfter(Instant.now().minusSeconds(60))),
                    "our certificate");
            assertRefused(at, showing(new CertificateBuilder().subject("CN=elsewhere")), "certificate");
            eventually(
                    SOON,
                    () -> assertThat(server.log())
                            .contains("the client does not speak TLS", "the client showed no certificate")
                            .containsPattern(
                                    "has expired .*It showed 'CN=old', signed by 'CN=Authority of a test'. Renew it")
                            .contains("it is for elsewhere, and not for 127.0.0.1"));

            setup.authority.keyStore("server.pem", new CertificateBuilder().subject("CN=renewed"));
            eventually(SOON, () -> assertThat(server.log()).containsPattern("new files are in force.*; native engine"));
            assertRefused(at, trusting, "It showed 'CN=renewed'");
            assertThat(client.blocking().exists("/")).isPresent();
        }
    }

    @Test
    void whereItWouldSpeakASuiteThatIsNotEnabledJavaEncrypts() throws Exception {
        setup.setup.config("ssl.ciphersuites", "TLS_AES_256_GCM_SHA384");
        try (ServerProcess server = setup.setup.start();
                Client client = open()) {
            assertThat(server.log())
                    .contains("Java's engine encrypts, and not that of ssl.sslProvider: ciphersuites has only some");
            assertThat(client.blocking().exists("/")).isPresent();
        }
    }

    @Test
    void whoComesBackWithATicketIsJudgedAnewAfterFiveMinutes() throws Exception {
        try (OcspResponder responder = new OcspResponder(setup.authority.bundle())) {
            Path own =
                    setup.authority.keyStore("own.pem", responder.namedIn(new CertificateBuilder().subject("CN=app")));
            TlsContext client = context(own, "false");
            NativeEngines server = NativeEngines.like(context(folder.resolve("stores/server.pem"), "true"));
            for (int period = 1; period <= 3; period++) {
                greet(client, server);
                greet(client, server);
                assertThat(responder.answers()).isEqualTo(period);
                server.expireTickets(
                        System.nanoTime() + Duration.ofMinutes(5L * period).toNanos());
            }
        }
    }

    private TlsContext context(Path own, String ocsp) throws TlsProblem {
        Map<String, String> keys = Map.of(
                "keyStore.location",
                own.toString(),
                "trustStore.location",
                folder.resolve("stores/trusted.pem").toString(),
                "ocsp",
                ocsp);
        return TlsContext.load(TlsSettings.read("", keys::get, false));
    }

    /** A handshake in memory, and a byte from the server, with which its tickets come. */
    private static void greet(TlsContext client, NativeEngines server) {
        EmbeddedChannel dials = new EmbeddedChannel(new SslHandler(client.clientEngine("localhost", 1)));
        EmbeddedChannel accepts = new EmbeddedChannel(
                new SslHandler(server.serverEngine(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))));
        exchange(dials, accepts);
        accepts.writeOutbound(Unpooled.wrappedBuffer(new byte[1]));
        exchange(dials, accepts);
        assertThat(dials.inboundMessages()).hasSize(1);
        dials.finishAndReleaseAll();
        accepts.finishAndReleaseAll();
    }

    private static void exchange(EmbeddedChannel one, EmbeddedChannel other) {
        while (!one.outboundMessages().isEmpty() || !other.outboundMessages().isEmpty()) {
            if (one.outboundMessages().isEmpty()) {
                one.writeInbound(other.outboundMessages().remove());
            } else {
                other.writeInbound(one.outboundMessages().remove());
            }
        }
    }
}
