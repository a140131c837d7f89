package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.testsupport.Seeds;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** PEM key stores with PKCS#1 and SEC1 keys, as issuers and editors write them. */
@Tag("long")
class PemKeysTest {

    @TempDir
    private Path folder;

    private TestAuthority authority;
    private Path store;
    private final Map<String, String> keys = new HashMap<>();

    @BeforeEach
    void makeAuthority() throws Exception {
        authority = TestAuthority.in(folder);
        store = folder.resolve("own.pem");
        keys.put("ssl.keyStore.location", store.toString());
        keys.put("ssl.trustStore.location", authority.trustStore("trusted.pem").toString());
    }

    @ParameterizedTest
    @EnumSource(names = {"rsa2048", "ecp256", "ecp384"})
    void theKeyMayPrecedeOrFollowTheChain(Algorithm algorithm) throws Exception {
        X509Bundle own = issue(algorithm);
        String key = pem(own.getKeyPair().getPrivate());
        assertThat(key).containsPattern("BEGIN (RSA|EC) PRIVATE KEY");
        Files.writeString(store, key + own.getCertificatePathPEM());
        assertPresents(own);
        Files.writeString(store, authority.bundle().getCertificatePEM() + own.getCertificatePEM() + key);
        assertPresents(own);
    }

    @Test
    void theCurveMayAppearInTheKeyAndInASeparateBlock() throws Exception {
        X509Bundle own = issue(Algorithm.ecp256);
        PrivateKeyInfo info =
                PrivateKeyInfo.getInstance(own.getKeyPair().getPrivate().getEncoded());
        var curve = info.getPrivateKeyAlgorithm().getParameters();
        var withCurve = new ECPrivateKey(
                256, ECPrivateKey.getInstance(info.parsePrivateKey()).getKey(), curve);
        Files.writeString(
                store,
                pem(new PemObject("EC PARAMETERS", curve.toASN1Primitive().getEncoded()))
                        + pem(new PemObject("EC PRIVATE KEY", withCurve.getEncoded()))
                        + own.getCertificatePEM());
        assertPresents(own);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aByteOrderMarkAndWindowsLineEndsAreRead(String charset) throws Exception {
        X509Bundle own = issue(Algorithm.ecp256);
        String text = encrypted(own, "AES-128-CBC") + own.getCertificatePEM();
        Files.writeString(store, "\uFEFF" + text.replaceAll("\\R", "\r\n"), Charset.forName(charset));
        keys.put("ssl.keyStore.password", TestAuthority.PASSWORD);
        assertPresents(own);
    }

    @ParameterizedTest
    @CsvSource({"rsa2048, AES-256-CBC", "ecp256, AES-192-CBC", "ecp256, DES-EDE3-CBC"})
    void anEncryptedKeyNeedsItsPassword(Algorithm algorithm, String cipher) throws Exception {
        X509Bundle own = issue(algorithm);
        Files.writeString(store, encrypted(own, cipher) + own.getCertificatePEM());
        assertThat(problem()).contains("No password is set for " + store, "ssl.keyStore.password");
        keys.put("ssl.keyStore.password", "other");
        assertThat(problem()).contains("Wrong password for " + store);
        keys.put("ssl.keyStore.password", TestAuthority.PASSWORD);
        assertPresents(own);
    }

    @Test
    void aKeyThatCannotBeUsedIsExplained() throws Exception {
        X509Bundle own = issue(Algorithm.ecp256);
        Files.writeString(store, encrypted(own, "DES-CBC") + own.getCertificatePEM());
        assertThat(problem()).contains("unsupported cipher DES-CBC", "openssl pkcs8", "ssl.keyStore.location");
        Files.writeString(store, pem(new PemObject("DSA PRIVATE KEY", new byte[8])) + own.getCertificatePEM());
        assertThat(problem()).contains("unsupported format DSA PRIVATE KEY", "openssl pkcs8");
        Files.writeString(store, pem(issue(Algorithm.ecp384).getKeyPair().getPrivate()) + own.getCertificatePEM());
        assertThat(problem()).contains("belongs to none of its 1 certificates");
    }

    @Test
    void aCorruptFileIsLoadedOrReportedAsAProblem() throws Exception {
        X509Bundle own = issue(Algorithm.ecp256);
        keys.put("ssl.keyStore.password", TestAuthority.PASSWORD);
        String[] forms = {pem(own.getKeyPair().getPrivate()), encrypted(own, "AES-128-CBC")};
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        for (int round = 0; round < 300; round++) {
            char[] key = forms[round % 2].toCharArray();
            key[random.nextInt(key.length)] = "-=,:\nA0/".charAt(random.nextInt(8));
            int cut = random.nextInt(key.length);
            int resume = Math.min(key.length, cut + random.nextInt(2) * random.nextInt(40));
            String text = new String(key, 0, cut) + new String(Arrays.copyOfRange(key, resume, key.length));
            Files.writeString(store, text + own.getCertificatePEM());
            assertThatCode(() -> TlsContext.problems(settings()))
                    .as("-Dseed=%#x", seed)
                    .doesNotThrowAnyException();
        }
    }

    private X509Bundle issue(Algorithm algorithm) {
        return authority.issue(TestAuthority.localhost("CN=own").algorithm(algorithm));
    }

    private void assertPresents(X509Bundle own) throws IOException {
        TlsContext context = TlsContext.load(settings());
        assertThat(context.ownCertificates()).containsExactly(own.getCertificate());
        Handshake.between(context, context, "localhost");
    }

    private String problem() throws TlsProblem {
        return TlsContext.problems(settings()).get(0).getMessage();
    }

    private TlsSettings settings() throws TlsProblem {
        return TlsSettings.read("ssl.", keys::get, false);
    }

    private static String pem(Object object) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }

    private static String encrypted(X509Bundle own, String cipher) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(
                    own.getKeyPair().getPrivate(),
                    new JcePEMEncryptorBuilder(cipher)
                            .setProvider(new BouncyCastleProvider())
                            .build(TestAuthority.PASSWORD.toCharArray()));
        }
        return text.toString();
    }
}
