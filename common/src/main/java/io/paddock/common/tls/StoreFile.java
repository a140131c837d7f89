package io.paddock.common.tls;

import io.paddock.common.TextFile;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The configured location, type and password of a key store or trust store. Each call reads the files again.
 *
 * <p>A key store may be a directory with the PEM files {@code tls.key} and {@code tls.crt}, as Kubernetes mounts a TLS Secret.
 *
 * @param prefix the prefix of its configuration keys, such as {@code ssl.keyStore.}
 * @param typeName the configured store type; empty if the file name determines the type
 * @param passwordFile null if the password itself is given
 * @param givenPassword empty if there is none
 */
public record StoreFile(String prefix, Path location, String typeName, Path passwordFile, String givenPassword) {

    /** Reads the content of a store of a known type. */
    private interface Parser<T> {
        T parse(StoreType type, byte[] content, char[] password) throws IOException, GeneralSecurityException;
    }

    /** Returns all files that this store reads, including the password file. */
    List<Path> files() {
        List<Path> files = new ArrayList<>(contentFiles());
        if (passwordFile != null) {
            files.add(passwordFile);
        }
        return files;
    }

    private List<Path> contentFiles() {
        return Files.isDirectory(location)
                ? List.of(location.resolve("tls.key"), location.resolve("tls.crt"))
                : List.of(location);
    }

    /** Returns the private keys that have a certificate. */
    OwnKeys openKeys() throws TlsProblem {
        List<OwnKeys.Entry> entries = open((type, content, password) ->
                type == StoreType.PEM ? pem(content).keys(password) : keys(load(type, content, password), password));
        if (entries.isEmpty()) {
            throw new TlsProblem(
                    prefix + "location",
                    location + " has no private key with a certificate",
                    "a key store with both, not a trust store");
        }
        return new OwnKeys(entries);
    }

    /** Skips keys whose password differs from the store's, as ZooKeeper does. Throws if that leaves no key. */
    private List<OwnKeys.Entry> keys(KeyStore store, char[] password) throws TlsProblem, GeneralSecurityException {
        List<OwnKeys.Entry> entries = new ArrayList<>();
        boolean skipped = false;
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            try {
                if (chain != null && chain.length > 0 && store.getKey(alias, password) instanceof PrivateKey key) {
                    entries.add(new OwnKeys.Entry(
                            key,
                            Arrays.stream(chain)
                                    .map(X509Certificate.class::cast)
                                    .toList()));
                }
            } catch (UnrecoverableKeyException e) {
                skipped = true;
            }
        }
        if (entries.isEmpty() && skipped) {
            throw new TlsProblem(
                    passwordKey(),
                    "The private key in " + location + " has a different password than the store",
                    "the same password for both: keytool -keypasswd sets it");
        }
        return entries;
    }

    /**
     * Returns the trusted certificates. As in Java's own trust manager, the certificate of every entry is trusted, even if the entry has a
     * private key.
     */
    Set<TrustAnchor> openTrusted() throws TlsProblem {
        // Reading the directory would trust the certificate in tls.crt instead of the CA.
        if (Files.isDirectory(location)) {
            throw new TlsProblem(
                    prefix + "location",
                    location + " is a directory, which can only be a key store",
                    "a file with the trusted CAs, such as " + location.resolve("ca.crt") + " with " + prefix
                            + "type=PEM");
        }
        Set<TrustAnchor> trusted = new HashSet<>();
        open(this::certificates).forEach(certificate -> trusted.add(new TrustAnchor(certificate, null)));
        if (trusted.isEmpty()) {
            throw new TlsProblem(
                    prefix + "location",
                    location + " has no trusted certificate" + (hasPassword() ? "" : ", or it needs a password"),
                    "a store made by keytool -importcert, or a PEM file of certificates");
        }
        return trusted;
    }

    private List<X509Certificate> certificates(StoreType type, byte[] content, char[] password)
            throws IOException, GeneralSecurityException {
        if (type == StoreType.PEM) {
            return pem(content).certificates();
        }
        // A JKS file can be read without its password, which only skips the integrity check.
        KeyStore store = load(type, content, type == StoreType.JKS && !hasPassword() ? null : password);
        List<X509Certificate> certificates = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                certificates.add(certificate);
            }
        }
        return certificates;
    }

    private <T> T open(Parser<T> parser) throws TlsProblem {
        StoreType type = type();
        char[] password = password();
        byte[] content = content();
        try {
            return parser.parse(type, content, password);
        } catch (IOException | GeneralSecurityException e) {
            throw e instanceof TlsProblem problem ? problem : explained(e, type, content);
        }
    }

    private KeyStore load(StoreType type, byte[] content, char[] password)
            throws IOException, GeneralSecurityException {
        KeyStore store = newStore(type);
        store.load(new ByteArrayInputStream(content), password);
        return store;
    }

    private static PemText pem(byte[] content) throws IOException {
        PemText text = PemText.parse(content);
        if (text.isEmpty()) {
            throw new IOException("it has no block that begins with -----BEGIN");
        }
        return text;
    }

    private String passwordKey() {
        return prefix + (passwordFile == null ? "password" : "passwordPath");
    }

    private KeyStore newStore(StoreType type) throws TlsProblem {
        try {
            return KeyStore.getInstance(type.name());
        } catch (KeyStoreException e) {
            throw new TlsProblem(
                    prefix + "type",
                    "This JVM has no security provider for stores of type " + type,
                    "the provider's jar in lib and its line in java.security, or a PKCS12 store");
        }
    }

    private StoreType type() throws TlsProblem {
        if (!typeName.isEmpty()) {
            StoreType named = StoreType.named(typeName);
            if (named == null) {
                throw new TlsProblem(prefix + "type", "Unknown store type " + typeName, "JKS, PKCS12, PEM or BCFKS");
            }
            return named;
        }
        StoreType guessed = Files.isDirectory(location) ? StoreType.PEM : StoreType.of(location);
        if (guessed == null) {
            throw new TlsProblem(
                    prefix + "location",
                    "Unable to auto-detect store file type from file name: " + location,
                    "a name that ends in .jks, .p12, .pem or .bcfks, or " + prefix + "type");
        }
        return guessed;
    }

    private boolean hasPassword() {
        return passwordFile != null || !givenPassword.isEmpty();
    }

    private char[] password() throws TlsProblem {
        if (passwordFile == null) {
            return givenPassword.toCharArray();
        }
        try {
            // Strip only line breaks, because a password may end with a space.
            return TextFile.read(passwordFile, StandardCharsets.UTF_8)
                    .replaceAll("[\\r\\n]+$", "")
                    .toCharArray();
        } catch (IOException e) {
            throw new TlsProblem(
                    prefix + "passwordPath",
                    "Cannot read the password file " + passwordFile + ": " + reason(e),
                    "a file that holds the password and nothing else");
        }
    }

    private byte[] content() throws TlsProblem {
        if (!Files.isDirectory(location)) {
            try {
                return Files.readAllBytes(location);
            } catch (IOException e) {
                throw cannotRead(location, e, "a file that the user of this process may read");
            }
        }
        // Each file may have its own encoding and byte order mark.
        StringBuilder text = new StringBuilder();
        for (Path file : contentFiles()) {
            try {
                text.append(TextFile.read(file, StandardCharsets.ISO_8859_1)).append('\n');
            } catch (IOException e) {
                throw cannotRead(file, e, "a store file, or a directory with readable files tls.key and tls.crt");
            }
        }
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private TlsProblem cannotRead(Path file, IOException e, String expected) {
        return new TlsProblem(prefix + "location", file + " cannot be read: " + reason(e), expected);
    }

    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        return e instanceof NoSuchFileException ? "there is no such file" : String.valueOf(e.getMessage());
    }

    private TlsProblem explained(Exception e, StoreType type, byte[] content) {
        StoreType other = StoreType.lookingLike(content);
        boolean isOther = other != null && other != type && (other == StoreType.PEM || type == StoreType.PEM);
        if (isOther) {
            return new TlsProblem(
                    prefix + (typeName.isEmpty() ? "location" : "type"),
                    location + " is not a " + type + " store; it looks like " + other,
                    prefix + "type=" + other);
        }
        if (e instanceof UnrecoverableKeyException || e.getCause() instanceof UnrecoverableKeyException) {
            return new TlsProblem(
                    passwordKey(),
                    (hasPassword() ? "Wrong password for " : "No password is set for ") + location,
                    "the password with which the store was made, in " + prefix + "password or " + prefix
                            + "passwordPath");
        }
        return unreadable(
                content.length == 0 || e instanceof EOFException ? "it is empty or truncated" : e.getMessage());
    }

    private TlsProblem unreadable(String reason) {
        return new TlsProblem(
                prefix + "location",
                location + " cannot be read: " + reason,
                "an intact store of the type given by its extension or by " + prefix + "type");
    }

    @Override
    public String toString() {
        return prefix + "location=" + location;
    }
}
