package io.paddock.testsupport;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/**
 * A CA for one test, and the stores with the certificates that it has signed. The extension of a store's name decides
 * its type: {@code .jks}, {@code .p12}, {@code .pem} or {@code .bcfks}.
 */
public final class TestAuthority {

    /** Of every store; nowhere else in a test, so that a log can be searched for it. */
    public static final String PASSWORD = "s3cret-of-the-store";

    private static final Map<String, String> TYPES = Map.of("jks", "JKS", "p12", "PKCS12", "bcfks", "BCFKS");

    private final Path folder;
    private final X509Bundle authority;

    private TestAuthority(Path folder, X509Bundle authority) {
        this.folder = folder;
        this.authority = authority;
    }

    /** A new one whose stores are in this folder. */
    public static TestAuthority in(Path folder) {
        try {
            X509Bundle authority = new CertificateBuilder()
                    .subject("CN=Authority of a test")
                    .setIsCertificateAuthority(true)
                    .buildSelfSigned();
            Files.createDirectories(folder);
            return new TestAuthority(folder, authority);
        } catch (Exception e) {
            throw new AssertionError("cannot create the test CA", e);
        }
    }

    /** What a host of this machine needs, as far as it concerns names. */
    public static CertificateBuilder localhost(String subject) {
        return new CertificateBuilder()
                .subject(subject)
                .addSanDnsName("localhost")
                .addSanIpAddress(InetAddress.getLoopbackAddress());
    }

    public X509Bundle bundle() {
        return authority;
    }

    /** A store with the certificate of this authority. */
    public Path trustStore(String name) throws IOException, GeneralSecurityException {
        Path file = folder.resolve(name);
        if (name.endsWith(".pem")) {
            return Files.writeString(file, authority.getCertificatePEM());
        }
        KeyStore store = newStore(name);
        store.setCertificateEntry("authority", authority.getCertificate());
        return write(store, file);
    }

    /** A store with a new key and its certificate. */
    public Path keyStore(String name, CertificateBuilder certificate) throws IOException, GeneralSecurityException {
        return keyStore(name, issue(certificate));
    }

    public X509Bundle issue(CertificateBuilder certificate) {
        try {
            return certificate.buildIssuedBy(authority);
        } catch (Exception e) {
            throw new AssertionError("cannot create a test certificate", e);
        }
    }

    public Path keyStore(String name, X509Bundle identity) throws IOException, GeneralSecurityException {
        Path file = folder.resolve(name);
        if (name.endsWith(".pem")) {
            return Files.writeString(file, identity.getPrivateKeyPEM() + identity.getCertificatePathPEM());
        }
        KeyStore store = newStore(name);
        store.setKeyEntry(
                "own", identity.getKeyPair().getPrivate(), PASSWORD.toCharArray(), identity.getCertificatePath());
        return write(store, file);
    }

    /** Returns a context with these JKS or PKCS12 stores. Without a key store, which may be null, it presents no certificate. */
    public static SSLContext context(Path keyStore, Path trustStore) throws IOException, GeneralSecurityException {
        char[] password = PASSWORD.toCharArray();
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(trustStore.toFile(), password));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(keyStore == null ? null : KeyStore.getInstance(keyStore.toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static KeyStore newStore(String name) throws IOException, GeneralSecurityException {
        String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        KeyStore store = extension.equals("bcfks")
                ? KeyStore.getInstance(TYPES.get(extension), new BouncyCastleProvider())
                : KeyStore.getInstance(TYPES.get(extension));
        store.load(null, null);
        return store;
    }

    private static Path write(KeyStore store, Path file) throws IOException, GeneralSecurityException {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return file;
    }
}
