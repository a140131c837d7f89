package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandler;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.tls.NativeEngines;
import io.paddock.testsupport.TestAuthority;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which certificate is presented from a key store that has several. */
@Tag("long")
class KeyChoiceTest {

    private static final char[] PASSWORD = TestAuthority.PASSWORD.toCharArray();

    @TempDir
    private Path folder;

    private TestAuthority authority;

    @BeforeEach
    void makeAuthority() {
        authority = TestAuthority.in(folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"own.jks", "own.pem"})
    void aValidCertificateIsPreferredEvenIfItsKeyIsOfAnotherType(String file) throws Exception {
        X509Bundle expired = authority.issue(valid("CN=expired", -2, -1));
        X509Bundle future = authority.issue(valid("CN=future", 1, 2));
        X509Bundle valid = authority.issue(valid("CN=valid", -1, 1).rsa2048());
        for (List<X509Bundle> order : List.of(List.of(expired, future, valid), List.of(valid, future, expired))) {
            TlsContext context = load(file, order);
            assertThat(context.ownCertificates()).containsExactly(valid.getCertificate());
            assertThat(presented(context, false)).containsExactly("CN=valid", "CN=valid");
        }
    }

    @ParameterizedTest(name = "native engine: {0}")
    @ValueSource(booleans = {false, true})
    void eachSidePresentsTheCertificateForItsRole(boolean nativeEngine) throws Exception {
        assumeTrue(!nativeEngine || OpenSsl.isAvailable(), "this machine cannot load the native library");
        X509Bundle client = authority.issue(valid("CN=client", -1, 1).addExtendedKeyUsageClientAuth());
        X509Bundle server = authority.issue(valid("CN=server", -1, 1).addExtendedKeyUsageServerAuth());
        assertThat(presented(load("own.jks", List.of(client, server)), nativeEngine))
                .containsExactly("CN=client", "CN=server");
    }

    @Test
    void anExpiredCertificateIsKeptIfThereIsNoOther() throws Exception {
        X509Bundle expired = authority.issue(valid("CN=expired", -2, -1));
        assertThat(load("own.jks", List.of(expired)).ownCertificates()).containsExactly(expired.getCertificate());
    }

    @Test
    void aKeyWithAnotherPasswordIsSkipped() throws Exception {
        X509Bundle locked = authority.issue(valid("CN=locked", -1, 1));
        X509Bundle open = authority.issue(valid("CN=open", -1, 1));
        KeyStore store = storeOf(List.of(open));
        store.setKeyEntry(
                "locked", locked.getKeyPair().getPrivate(), "other".toCharArray(), locked.getCertificatePath());
        assertThat(load(write(store, "own.jks")).ownCertificates()).containsExactly(open.getCertificate());
    }

    private static CertificateBuilder valid(String subject, int fromDay, int untilDay) {
        return TestAuthority.localhost(subject)
                .notBefore(Instant.now().plus(Duration.ofDays(fromDay)))
                .notAfter(Instant.now().plus(Duration.ofDays(untilDay)));
    }

    private TlsContext load(String file, List<X509Bundle> identities) throws Exception {
        if (file.endsWith(".jks")) {
            return load(write(storeOf(identities), file));
        }
        StringBuilder text = new StringBuilder();
        identities.forEach(own -> text.append(own.getPrivateKeyPEM()).append(own.getCertificatePEM()));
        return load(Files.writeString(folder.resolve(file), text));
    }

    private static KeyStore storeOf(List<X509Bundle> identities) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (X509Bundle own : identities) {
            store.setKeyEntry("key" + store.size(), own.getKeyPair().getPrivate(), PASSWORD, own.getCertificatePath());
        }
        return store;
    }

    private Path write(KeyStore store, String file) throws Exception {
        try (OutputStream out = Files.newOutputStream(folder.resolve(file))) {
            store.store(out, PASSWORD);
        }
        return folder.resolve(file);
    }

    private TlsContext load(Path store) throws Exception {
        Map<String, String> keys = Map.of(
                "keyStore.location", store.toString(),
                "keyStore.password", TestAuthority.PASSWORD,
                "trustStore.location", authority.trustStore("trusted.pem").toString());
        return TlsContext.load(TlsSettings.read("", keys::get, false));
    }

    /** The subjects that the client and the server present when the context connects to itself. */
    private static List<String> presented(TlsContext context, boolean nativeEngine) throws Exception {
        InetSocketAddress from = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        SSLEngine client = context.clientEngine("localhost", 1);
        SSLEngine server = nativeEngine ? NativeEngines.like(context).serverEngine(from) : context.serverEngine(from);
        EmbeddedChannel dials = new EmbeddedChannel(new SslHandler(client));
        EmbeddedChannel accepts = new EmbeddedChannel(new SslHandler(server));
        try {
            Handshake.exchange(dials, accepts);
            return List.of(
                    server.getSession().getPeerPrincipal().getName(),
                    client.getSession().getPeerPrincipal().getName());
        } finally {
            dials.finishAndReleaseAll();
            accepts.finishAndReleaseAll();
        }
    }
}
