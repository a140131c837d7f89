package io.paddock.common.tls;

import io.paddock.common.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.security.auth.x500.X500Principal;

/**
 * Parses keys and certificates in the PEM format that {@code openssl} writes (RFC 7468). Text outside the blocks is ignored.
 *
 * <p>Errors are {@link IOException}s. Each message is a sentence fragment that refers to the file as "it", so the caller must name the
 * file.
 */
final class PemText {

    private static final String BEGIN = "-----BEGIN ";
    private static final String DASHES = "-----";
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "DSA", "EdDSA");

    /** The data that is signed to test whether a key matches a certificate. */
    private static final byte[] PROBE = {1};

    /** The last header of an encrypted key in OpenSSL's traditional format (RFC 1421, 4.6.1.3). */
    private static final Pattern DEK_INFO = Pattern.compile("DEK-Info: *([\\w-]+), *(\\p{XDigit}+)");

    /** Builds one of the file's private keys, assuming that it belongs to the given public key. */
    private interface Candidate {
        PrivateKey matching(PublicKey publicKey) throws GeneralSecurityException;
    }

    private record Block(String label, String base64) {

        byte[] content() throws IOException {
            try {
                return Base64.getMimeDecoder().decode(base64);
            } catch (IllegalArgumentException e) {
                throw new IOException("a PEM block is corrupt: " + e.getMessage(), e);
            }
        }
    }

    private final List<Block> blocks;

    private PemText(List<Block> blocks) {
        this.blocks = blocks;
    }

    static PemText parse(byte[] file) throws IOException {
        StringWriter decoded = new StringWriter();
        TextFile.reader(new ByteArrayInputStream(file), StandardCharsets.ISO_8859_1)
                .transferTo(decoded);
        String text = decoded.toString();
        List<Block> blocks = new ArrayList<>();
        for (int at = text.indexOf(BEGIN); at >= 0; at = text.indexOf(BEGIN, at)) {
            int labelEnd = text.indexOf(DASHES, at + BEGIN.length());
            String label = labelEnd < 0 ? "" : text.substring(at + BEGIN.length(), labelEnd);
            int end = labelEnd < 0 ? -1 : text.indexOf("-----END " + label + DASHES, labelEnd + DASHES.length());
            if (end < 0) {
                throw new IOException("it is truncated in the middle of a PEM block");
            }
            blocks.add(new Block(label, text.substring(labelEnd + DASHES.length(), end)));
            at = end;
        }
        return new PemText(blocks);
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** Returns all certificates in the order of the file. */
    List<X509Certificate> certificates() throws IOException, GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().endsWith("CERTIFICATE")) {
                certificates.add(
                        (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.content())));
            }
        }
        return certificates;
    }

    /** Returns one entry for each certificate whose private key is in the file. The list is empty if the file has no private key. */
    List<OwnKeys.Entry> keys(char[] password) throws IOException, GeneralSecurityException {
        List<Candidate> candidates = new ArrayList<>();
        for (Block block : blocks) {
            if (block.label().endsWith("PRIVATE KEY")) {
                candidates.add(candidate(block, password));
            }
        }
        List<X509Certificate> certificates = certificates();
        List<OwnKeys.Entry> entries = new ArrayList<>();
        for (Candidate candidate : candidates) {
            for (X509Certificate certificate : certificates) {
                PrivateKey key = keyOf(certificate, candidate);
                if (key != null) {
                    entries.add(new OwnKeys.Entry(key, chainOf(certificate, certificates)));
                }
            }
        }
        if (entries.isEmpty() && !candidates.isEmpty()) {
            throw new IOException("its private key belongs to none of its " + certificates.size() + " certificates");
        }
        return entries;
    }

    private static Candidate candidate(Block block, char[] password) throws IOException, GeneralSecurityException {
        return switch (block.label()) {
            case "PRIVATE KEY", "ENCRYPTED PRIVATE KEY" -> {
                PrivateKey key = key(
                        block.label().startsWith("ENCRYPTED")
                                ? decrypted(block.content(), password)
                                : new PKCS8EncodedKeySpec(block.content()));
                yield publicKey -> key;
            }
            case "RSA PRIVATE KEY", "EC PRIVATE KEY" -> {
                TraditionalKey key = traditional(block, password);
                yield publicKey ->
                        KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(key.asPkcs8(publicKey));
            }
            default ->
                throw new IOException("its private key has the unsupported format " + block.label()
                        + "; convert the key to PKCS#8 with openssl pkcs8 -topk8 -nocrypt");
        };
    }

    private static TraditionalKey traditional(Block block, char[] password)
            throws IOException, GeneralSecurityException {
        Matcher header = DEK_INFO.matcher(block.base64());
        if (!header.find()) {
            return new TraditionalKey(block.content());
        }
        byte[] encrypted = new Block(block.label(), block.base64().substring(header.end())).content();
        return TraditionalKey.decrypt(encrypted, header.group(1), header.group(2), password);
    }

    /** Returns null if the candidate is not the key of this certificate. */
    private static PrivateKey keyOf(X509Certificate certificate, Candidate candidate) {
        try {
            PrivateKey key = candidate.matching(certificate.getPublicKey());
            return isPair(key, certificate) ? key : null;
        } catch (GeneralSecurityException | RuntimeException otherKey) {
            // Providers throw all sorts of exceptions for a key of another algorithm, size or curve.
            return null;
        }
    }

    private static PKCS8EncodedKeySpec decrypted(byte[] content, char[] password)
            throws IOException, GeneralSecurityException {
        EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(content);
        // "PBES2" does not identify the cipher. The parameters have the full algorithm name.
        String parameters = String.valueOf(encrypted.getAlgParameters());
        String algorithm = parameters.startsWith("PBE") ? parameters : encrypted.getAlgName();
        Cipher cipher = Cipher.getInstance(algorithm);
        try {
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password)),
                    encrypted.getAlgParameters());
            return encrypted.getKeySpec(cipher);
        } catch (InvalidKeyException | InvalidKeySpecException e) {
            UnrecoverableKeyException wrongPassword = new UnrecoverableKeyException("wrong password");
            wrongPassword.initCause(e);
            throw wrongPassword;
        }
    }

    /** Returns the certificate followed by its issuers, as far as they are in the file. */
    private static List<X509Certificate> chainOf(X509Certificate leaf, List<X509Certificate> certificates) {
        List<X509Certificate> chain = new ArrayList<>();
        for (X509Certificate next = leaf; next != null && !chain.contains(next); next = issuerOf(next, certificates)) {
            chain.add(next);
        }
        return chain;
    }

    /** Returns the first issuer that has not expired, or the first issuer if all have expired. Returns null if there is none. */
    private static X509Certificate issuerOf(X509Certificate certificate, List<X509Certificate> among) {
        X500Principal issuer = certificate.getIssuerX500Principal();
        if (issuer.equals(certificate.getSubjectX500Principal())) {
            return null;
        }
        Instant now = Instant.now();
        return among.stream()
                .filter(other -> other.getSubjectX500Principal().equals(issuer))
                .min(Comparator.comparing(
                        other -> other.getNotAfter().toInstant().isBefore(now)))
                .orElse(null);
    }

    /** True if the certificate's public key verifies a signature of the private key. */
    private static boolean isPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA" -> "SHA256withRSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(PROBE);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(PROBE);
        return signature.verify(signed);
    }

    private static PrivateKey key(PKCS8EncodedKeySpec encoded) throws IOException, GeneralSecurityException {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException otherAlgorithm) {
                // Try the next algorithm. The JDK does not expose the algorithm name of an encoded key.
            }
        }
        throw new IOException("its private key is corrupt, or its algorithm is not one of " + ALGORITHMS);
    }
}
