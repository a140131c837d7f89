package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.paddock.common.tls.CertificateNames;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The loading of key stores and trust stores, and the error messages for invalid stores. */
@Tag("long")
class StoresTest {

    @TempDir
    private Path folder;

    private TestAuthority authority;
    private final Map<String, String> keys = new HashMap<>();

    @BeforeEach
    void makeAuthority() {
        authority = TestAuthority.in(folder);
        keys.put("ssl.keyStore.password", TestAuthority.PASSWORD);
        keys.put("ssl.trustStore.password", TestAuthority.PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jks", "p12", "pem"})
    void everyStoreTypeWorksAsKeyStoreAndTrustStore(String type) throws Exception {
        useKeyStore(authority.keyStore("own." + type, new CertificateBuilder().subject("CN=me")));
        keys.put(
                "ssl.trustStore.location",
                authority.trustStore("trusted." + type).toString());
        assertThat(problems()).isEmpty();
        assertThat(TlsContext.load(settings()).ownCertificates())
                .singleElement()
                .satisfies(own ->
                        assertThat(own.getSubjectX500Principal().getName()).isEqualTo("CN=me"));
    }

    @Test
    void aStoreTypeIsReportedUntilItsSecurityProviderIsInstalled() throws Exception {
        useKeyStore(authority.keyStore("own.bcfks", new CertificateBuilder().subject("CN=me")));
        assertThat(problems()).singleElement().asString().contains("no security provider for stores of type BCFKS");
        BouncyCastleProvider provider = new BouncyCastleProvider();
        Security.addProvider(provider);
        try {
            assertThat(problems()).isEmpty();
        } finally {
            Security.removeProvider(provider.getName());
        }
    }

    @Test
    void aDirectoryWithTheFilesOfAKubernetesSecretIsAKeyStore() throws Exception {
        X509Bundle identity = authority.issue(new CertificateBuilder().subject("CN=me"));
        Path secret = Files.createDirectory(folder.resolve("secret"));
        useKeyStore(secret);
        Path key = Files.writeString(
                secret.resolve("tls.key"), identity.getPrivateKeyPEM().strip());
        Path certificate = secret.resolve("tls.crt");
        assertThat(problems()).singleElement().asString().contains(certificate + " cannot be read: there is no such");

        Files.writeString(certificate, identity.getCertificatePEM(), StandardCharsets.UTF_16);
        assertThat(problems()).isEmpty();
        assertThat(TlsContext.load(settings()).ownCertificates()).containsExactly(identity.getCertificate());
        assertThat(settings().files()).as("checked for renewal").contains(key, certificate);
    }

    @Test
    void aDirectoryIsRefusedAsATrustStore() throws Exception {
        X509Bundle identity = authority.issue(new CertificateBuilder().subject("CN=me"));
        Path secret = Files.createDirectory(folder.resolve("secret"));
        Files.writeString(secret.resolve("tls.key"), identity.getPrivateKeyPEM());
        Files.writeString(secret.resolve("tls.crt"), identity.getCertificatePEM());
        useKeyStore(secret);
        keys.put("ssl.trustStore.location", secret.toString());
        assertThat(problems())
                .singleElement()
                .asString()
                .contains(secret + " is a directory", secret.resolve("ca.crt") + " with ssl.trustStore.type=PEM");
    }

    @Test
    void encryptedKeysAreRead() throws Exception {
        X509Bundle identity =
                authority.issue(new CertificateBuilder().subject("CN=me").rsa2048());
        PrivateKey key = identity.getKeyPair().getPrivate();
        String certificates =
                "Bag Attributes: none\n" + authority.bundle().getCertificatePEM() + identity.getCertificatePEM();
        Path store = folder.resolve("own.pem");
        Files.writeString(
                store,
                certificates
                        + pem(new JcaPKCS8Generator(
                                key,
                                new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
                                        .setProvider(new BouncyCastleProvider())
                                        .setPassword(TestAuthority.PASSWORD.toCharArray())
                                        .build())));
        useKeyStore(store);
        assertThat(problems()).isEmpty();
        keys.put("ssl.keyStore.password", "other");
        assertThat(problems()).singleElement().asString().contains("Wrong password for " + store);
    }

    private static String pem(Object object) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }

    @Test
    void aStoreErrorHasAdviceAndNoSecrets() throws Exception {
        X509Bundle identity = authority.issue(new CertificateBuilder().subject("CN=me"));
        Path store = authority.keyStore("own.pem", identity);
        String whole = Files.readString(store);
        useKeyStore(Files.writeString(store, whole.substring(0, whole.length() - 40)));
        assertThat(problems()).singleElement().asString().contains("truncated in the middle");
        X509Bundle other = authority.issue(new CertificateBuilder().subject("CN=other"));
        Files.writeString(store, identity.getPrivateKeyPEM() + other.getCertificatePEM());
        assertThat(problems()).singleElement().asString().contains("belongs to none of its 1 certificates");
        keys.put("ssl.keyStore.type", "JKS");
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("looks like PEM")
                .contains("ssl.keyStore.type=PEM");
        keys.remove("ssl.keyStore.type");
        useKeyStore(authority.trustStore("trusted.p12"));
        assertThat(problems()).singleElement().asString().contains("has no private key with a certificate");
        useKeyStore(Path.of("store.bin"));
        assertThat(problems()).singleElement().asString().contains("Unable to auto-detect store file type");
        assertThat(settings().toString()).doesNotContain(TestAuthority.PASSWORD);
    }

    @ParameterizedTest
    @CsvSource({
        "zk1.example.com, true",
        "ZK1.EXAMPLE.COM, true",
        "10.1.2.3, true",
        "10.1.2.4, false",
        "0:0:0:0:0:0:0:1, true",
        "common, false"
    })
    void aCertificateMatchesTheHostsThatItNames(String host, boolean isNamed) {
        X509Bundle certificate = authority.issue(new CertificateBuilder()
                .subject("CN=common")
                .addSanDnsName("zk1.example.com")
                .addSanIpAddress("10.1.2.3")
                .addSanIpAddress("::1"));
        assertThat(CertificateNames.of(certificate.getCertificate()).include(host))
                .isEqualTo(isNamed);
    }

    @ParameterizedTest
    @CsvSource({"a.example.com, true", "a.b.example.com, false", "example.com, false", ".example.com, false"})
    void theCommonNameIsTheFallbackAndAWildcardMatchesOneLabel(String host, boolean isNamed) {
        X509Bundle certificate = authority.issue(new CertificateBuilder().subject("CN=*.example.com,O=Ops"));
        assertThat(CertificateNames.of(certificate.getCertificate()).include(host))
                .isEqualTo(isNamed);
    }

    private void useKeyStore(Path store) {
        keys.put("ssl.keyStore.location", store.toString());
    }

    private TlsSettings settings() throws TlsProblem {
        return TlsSettings.read("ssl.", keys::get, false);
    }

    private List<String> problems() throws TlsProblem {
        return TlsContext.problems(settings()).stream()
                .map(Throwable::getMessage)
                .toList();
    }
}
