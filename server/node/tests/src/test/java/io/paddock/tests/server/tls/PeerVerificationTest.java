package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsFailure;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the {@code ssl.} keys decide which peers are accepted: operations, section 5.1. */
class PeerVerificationTest {

    private static final String PLATFORM_TRUST = "javax.net.ssl.trustStore";

    @TempDir
    private Path folder;

    private TestAuthority authority;
    private final Map<String, String> server = new HashMap<>();
    private final Map<String, String> client = new HashMap<>();

    @BeforeEach
    void makeStores() throws Exception {
        authority = TestAuthority.in(folder);
        String trusted = authority.trustStore("trusted.pem").toString();
        server.put("ssl.trustStore.location", trusted);
        client.put("ssl.trustStore.location", trusted);
        show(server, TestAuthority.localhost("CN=server"));
        show(client, new CertificateBuilder().subject("CN=client"));
    }

    private void show(Map<String, String> side, CertificateBuilder certificate) throws Exception {
        show(side, authority.issue(certificate));
    }

    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    private void show(Map<String, String> side, X509Bundle certificate) throws Exception {
        Path store = authority.keyStore((side == server ? "server" : "client") + ".pem", certificate);
        side.put("ssl.keyStore.location", store.toString());
    }

    private static TlsContext context(Map<String, String> keys) throws TlsProblem {
        return TlsContext.load(TlsSettings.read("ssl.", keys::get, false));
    }

    /** Empty if each lets the other one in; else what is said of it. */
    private String refusal(String host) throws TlsProblem {
        try {
            Handshake.between(context(client), context(server), host);
            return "";
        } catch (SSLException refused) {
            return TlsFailure.reason(refused, "peer");
        }
    }

    @ParameterizedTest(name = "certificate for {0}, names of addresses count: {1}")
    @CsvSource({"127.0.0.1, false, true", "localhost, true, true", "localhost, false, false", "10.1.1.1, true, false"})
    void clientHostnameVerificationChecksTheClientsAddress(String host, String reverse, boolean isLetIn)
            throws Exception {
        server.put("ssl.clientHostnameVerification", "true");
        server.put("ssl.allowReverseDnsLookup", reverse);
        boolean isAddress = Character.isDigit(host.charAt(0));
        CertificateBuilder named = new CertificateBuilder().subject("CN=client");
        show(client, isAddress ? named.addSanIpAddress(host) : named.addSanDnsName(host));
        assertThat(refusal("localhost"))
                .isEqualTo(
                        isLetIn
                                ? ""
                                : "the certificate of the peer failed hostname verification: it is for "
                                        + (isAddress ? "client, " : "") + host + ", and not for 127.0.0.1");
        server.put("ssl.hostnameVerification", "false"); // It stands above the other key.
        assertThat(refusal("localhost")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false"})
    void aServerAddressMatchesANameInTheCertificateOnlyWithReverseDns(String reverse, boolean isLetIn)
            throws Exception {
        show(server, new CertificateBuilder().subject("CN=server").addSanDnsName("localhost"));
        client.put("ssl.allowReverseDnsLookup", reverse);
        assertThat(refusal("127.0.0.1").isEmpty()).isEqualTo(isLetIn);
        assertThat(refusal("localhost")).isEmpty();
        assertThat(refusal("elsewhere.invalid")).isNotEmpty();
    }

    @Test
    void ocspRejectsARevokedCertificate() throws Exception {
        server.put("ssl.ocsp", "true");
        try (OcspResponder responder = new OcspResponder(authority.bundle())) {
            CertificateBuilder named = responder.namedIn(new CertificateBuilder().subject("CN=client"));
            show(client, named.copy());
            assertThat(refusal("localhost")).isEmpty();
            X509Bundle revoked = authority.issue(named.copy());
            responder.revoke(revoked);
            show(client, revoked);
            assertThat(refusal("localhost")).isEqualTo("the certificate of the peer was revoked");
            assertThat(responder.answers()).isEqualTo(2);
        }
        assertThat(refusal("localhost")).startsWith("the revocation status of the certificate of the peer is unknown");
    }

    /** Certificates are looked up in lists as well where nobody names the authorities but the platform. */
    @Test
    void revocationListsApplyWithThePlatformsTrustStore() throws Exception {
        RevocationServer lists = RevocationServer.getInstance();
        lists.register(authority.bundle());
        X509Bundle revoked = authority.issue(new CertificateBuilder()
                .subject("CN=client")
                .addCrlDistributionPoint(lists.getCrlUri(authority.bundle())));
        lists.revoke(revoked, OcspResponder.REVOKED_AT);
        show(client, revoked);
        server.remove("ssl.trustStore.location");
        server.put("ssl.crl", "true");
        String before = System.getProperty(PLATFORM_TRUST);
        System.setProperty(PLATFORM_TRUST, authority.trustStore("platform.p12").toString());
        System.setProperty(PLATFORM_TRUST + "Password", TestAuthority.PASSWORD);
        try {
            assertThat(refusal("localhost")).isEqualTo("the certificate of the peer was revoked");
        } finally {
            System.clearProperty(PLATFORM_TRUST + "Password");
            if (before == null) {
                System.clearProperty(PLATFORM_TRUST);
            } else {
                System.setProperty(PLATFORM_TRUST, before);
            }
        }
    }

    /** An operator's context supplier, for {@code context.supplier.class}. */
    public static final class OwnContext implements Supplier<SSLContext> {
        private static TlsContext supplied;

        @Override
        public SSLContext get() {
            return supplied.sslContext();
        }
    }

    /** Supplies no context. */
    public static final class NoContext implements Supplier<SSLContext> {
        @Override
        public SSLContext get() {
            return null;
        }
    }

    /** Cannot be instantiated. */
    public static final class Broken implements Supplier<SSLContext> {
        public Broken() throws IOException {
            throw new IOException("no token in the slot");
        }

        @Override
        public SSLContext get() {
            throw new IllegalStateException();
        }
    }

    /** Supplies an object of the wrong type. */
    public static final class Other implements Supplier<String> {
        @Override
        public String get() {
            return "context";
        }
    }

    @Test
    void aClassMaySupplyTheContextInsteadOfAllStores() throws Exception {
        OwnContext.supplied = context(server);
        server.clear();
        server.put("ssl.context.supplier.class", OwnContext.class.getName());
        assertThat(refusal("localhost")).isEmpty();
        assertThat(refusal("elsewhere.invalid")).contains("failed hostname verification");
        client.remove("ssl.keyStore.location");
        assertThat(refusal("localhost")).isEqualTo("the peer presented no certificate");
    }

    @ParameterizedTest
    @ValueSource(classes = {NoContext.class, Broken.class, Other.class, Map.class, NoSuchAlgorithmException.class})
    void aClassThatSuppliesNoContextIsReported(Class<?> supplier) {
        server.put("ssl.context.supplier.class", supplier.getName());
        assertThatThrownBy(() -> context(server))
                .isInstanceOf(TlsProblem.class)
                .hasMessageContaining("The class " + supplier.getName() + " supplies no TLS context")
                .hasMessageContaining("ssl.context.supplier.class");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"hostnameVerification", "clientHostnameVerification", "allowReverseDnsLookup", "crl", "ocsp"})
    void anInvalidBooleanDoesNotDisableACheck(String key) {
        server.put("ssl." + key, "yes");
        assertThatThrownBy(() -> context(server)).hasMessageContaining("ssl." + key + "; expected true or false");
    }

    @ParameterizedTest
    @CsvSource({
        "enabledProtocols, TLSv1.1, 1",
        "enabledProtocols, TLSv1.2, 0",
        "ciphersuites, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, 1",
        "ciphersuites, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, 0",
        "ciphersuites, TLS_AES_256_GCM_SHA384, 0"
    })
    void protocolsAndCipherSuitesThatNoClientCouldUseAreReported(String key, String value, int problems)
            throws TlsProblem {
        server.put("ssl." + key, value);
        assertThat(TlsContext.problems(TlsSettings.read("ssl.", server::get, false)))
                .hasSize(problems)
                .allSatisfy(problem ->
                        assertThat(problem).hasMessageContainingAll("No client could connect", "EC key", key));
    }
}
