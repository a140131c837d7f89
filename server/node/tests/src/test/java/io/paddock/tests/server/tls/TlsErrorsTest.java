package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.pkitesting.X509Bundle;
import io.paddock.client.transport.TlsSetup;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsFailure;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.peerport.authentication.MemberCertificates;
import io.paddock.testsupport.TestAuthority;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores and certificates that cannot be used are refused with their cause. */
class TlsErrorsTest {

    private final Path folder;
    private final TestAuthority authority;
    private final X509Bundle identity;
    private final Map<String, String> keys = new HashMap<>();

    TlsErrorsTest(@TempDir Path folder) {
        this.folder = folder;
        authority = TestAuthority.in(folder);
        identity = authority.issue(TestAuthority.localhost("CN=own"));
        keys.put("ssl.keyStore.password", TestAuthority.PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keyStore.location", "keyStore.passwordPath", "trustStore.location"})
    void aMissingPermissionIsNamed(String key) throws Exception {
        set("keyStore.location", authority.keyStore("own.pem", identity));
        Path file = Files.createFile(folder.resolve("private.pem"));
        file.toFile().setReadable(false, false);
        assumeFalse(Files.isReadable(file), "this user can read every file");
        set(key, file);
        assertProblem(key, file.toString(), ": permission denied");
    }

    @Test
    void aMissingPasswordFileIsNamed() throws Exception {
        set("keyStore.location", authority.keyStore("own.jks", identity));
        set("keyStore.passwordPath", folder.resolve("password"));
        assertProblem("keyStore.passwordPath", "no such file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own.jks", "own.p12"})
    void aTruncatedStoreIsReportedAsTruncated(String name) throws Exception {
        Path store = authority.keyStore(name, identity);
        byte[] content = Files.readAllBytes(store);
        for (int length : new int[] {0, content.length / 2, content.length - 1}) {
            set("keyStore.location", Files.write(store, Arrays.copyOf(content, length)));
            assertProblem("keyStore.location", "it is empty or truncated");
        }
    }

    @ParameterizedTest
    @CsvSource({"own.jks, JKS", "own.p12, PKCS12"})
    void aBinaryStoreThatIsDeclaredAsPemIsRecognized(String name, String type) throws Exception {
        set("keyStore.location", authority.keyStore(name, identity));
        set("keyStore.type", "PEM");
        assertProblem("keyStore.type", "ssl.keyStore.type=" + type);
    }

    @ParameterizedTest
    @CsvSource({
        "PRIVATE KEY, A, a PEM block is corrupt",
        "PRIVATE KEY, AAAA, its private key is corrupt",
        "RSA PRIVATE KEY, 'DEK-Info: AES-128-CBC,00 AAAA', the DEK-Info header"
    })
    void aCorruptPemKeyIsExplained(String label, String content, String reason) throws Exception {
        String text = "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, content, label);
        set("keyStore.location", Files.writeString(folder.resolve("own.pem"), text));
        assertProblem("keyStore.location", reason);
    }

    @Test
    void theOnlyKeyMustHaveThePasswordOfItsStore() throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "own", identity.getKeyPair().getPrivate(), "other".toCharArray(), identity.getCertificatePath());
        try (OutputStream out = Files.newOutputStream(folder.resolve("own.jks"))) {
            store.store(out, TestAuthority.PASSWORD.toCharArray());
        }
        set("keyStore.location", folder.resolve("own.jks"));
        assertProblem("keyStore.password", "keytool -keypasswd");
    }

    @Test
    void aTrustStoreWithoutCertificatesDoesNotFallBackToThePlatform() throws Exception {
        set("trustStore.location", Files.writeString(folder.resolve("ca.pem"), identity.getPrivateKeyPEM()));
        assertProblem("trustStore.location", "has no trusted certificate");
    }

    @Test
    void aCertificateFromTheFuturePointsToTheClock() throws Exception {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        set(
                "keyStore.location",
                authority.keyStore(
                        "own.pem",
                        TestAuthority.localhost("CN=own")
                                .notAfter(tomorrow.plusSeconds(60))
                                .notBefore(tomorrow)));
        set("trustStore.location", authority.trustStore("ca.pem"));
        TlsContext context = load();

        Throwable failure = catchThrowable(() -> Handshake.between(context, context, "localhost"));
        assertThat(TlsFailure.explanation(failure, "server")).contains("is not valid yet", "Correct the clock");
    }

    @Test
    void aClientKeepsItsCertificateUntilTheReplacementCanBeLoaded() throws Exception {
        set("trustStore.location", authority.trustStore("ca.pem"));
        Path store = authority.keyStore("own.pem", identity);
        set("keyStore.location", store);
        TlsContext server = load();
        TlsSetup client = new TlsSetup(load());

        Files.writeString(store, "-----BEGIN ");
        assertThat(presentedBy(client, server)).isEqualTo("CN=own");
        authority.keyStore("own.pem", TestAuthority.localhost("CN=the renewed certificate"));
        assertThat(presentedBy(client, server)).isEqualTo("CN=the renewed certificate");
    }

    @Test
    void aWildcardAddressInTheMemberListAdmitsNoCertificate() {
        Ensemble ensemble = Ensemble.majority(0, List.of(EnsembleText.peer(1, "0.0.0.0:2888:3888")));
        assertThatThrownBy(() -> new MemberCertificates(ensemble, false).check(identity.getCertificate(), "127.0.0.1"))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining("server.1 has a wildcard address");
    }

    private static String presentedBy(TlsSetup client, TlsContext server) throws SSLException {
        SSLEngine accepting = server.serverEngine(new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000));
        EmbeddedChannel serverSide = new EmbeddedChannel(new SslHandler(accepting));
        EmbeddedChannel clientSide = new EmbeddedChannel();
        try {
            client.install(clientSide.pipeline(), "localhost", 2281);
            Handshake.exchange(clientSide, serverSide);
            return accepting.getSession().getPeerPrincipal().getName();
        } finally {
            clientSide.finishAndReleaseAll();
            serverSide.finishAndReleaseAll();
        }
    }

    private void set(String key, Object value) {
        keys.put("ssl." + key, value.toString());
    }

    private TlsContext load() throws TlsProblem {
        return TlsContext.load(TlsSettings.read("ssl.", keys::get, false));
    }

    private void assertProblem(String key, String... texts) {
        assertThatThrownBy(this::load)
                .isInstanceOf(TlsProblem.class)
                .hasMessageContaining("(ssl." + key + ";")
                .hasMessageContainingAll(texts)
                .hasMessageNotContaining(TestAuthority.PASSWORD);
    }
}
