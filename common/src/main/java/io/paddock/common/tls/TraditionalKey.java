package io.paddock.common.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.UnrecoverableKeyException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A private key in the form that OpenSSL calls traditional: PKCS#1 for RSA (RFC 8017, A.1.2) or SEC1 for EC (RFC 5915). Java reads
 * only PKCS#8, which wraps the same bytes together with the name of the algorithm. Immutable.
 */
final class TraditionalKey {

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    /** If this bit is set in the first byte of a DER length, the other bits give the number of length bytes that follow. */
    private static final int LONG_FORM = 0x80;

    private static final int SALT_BYTES = 8;

    private final byte[] der;

    TraditionalKey(byte[] der) {
        this.der = der;
    }

    /**
     * Decrypts a key that has the header {@code DEK-Info: cipherName,ivHex}.
     *
     * @throws UnrecoverableKeyException if the password is wrong
     */
    static TraditionalKey decrypt(byte[] encrypted, String cipherName, String ivHex, char[] password)
            throws IOException, GeneralSecurityException {
        String name = cipherName.toUpperCase(Locale.ROOT);
        int keyBytes = switch (name) {
            case "AES-128-CBC" -> 16;
            case "AES-192-CBC", "DES-EDE3-CBC" -> 24;
            case "AES-256-CBC" -> 32;
            default ->
                throw new IOException("its private key is encrypted with the unsupported cipher " + name
                        + "; convert the key with openssl pkcs8 -topk8");
        };
        String algorithm = name.startsWith("AES") ? "AES" : "DESede";
        Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
        if (ivHex.length() != 2 * cipher.getBlockSize()) {
            throw new IOException("the DEK-Info header of its private key is corrupt");
        }
        byte[] iv = HexFormat.of().parseHex(ivHex);
        SecretKeySpec secret = new SecretKeySpec(derive(password, iv, keyBytes), algorithm);
        cipher.init(Cipher.DECRYPT_MODE, secret, new IvParameterSpec(iv));
        try {
            byte[] der = cipher.doFinal(encrypted);
            // One wrong password in 256 happens to leave a valid padding.
            if (der.length > 4 && der[0] == SEQUENCE && end(der, 0) == der.length) {
                return new TraditionalKey(der);
            }
        } catch (BadPaddingException wrongPassword) {
            // Reported below.
        }
        throw new UnrecoverableKeyException("wrong password");
    }

    /** Derives the key like OpenSSL's EVP_BytesToKey with MD5 and one iteration, as the file format prescribes. */
    private static byte[] derive(char[] password, byte[] iv, int keyBytes) throws GeneralSecurityException {
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        byte[] block = {};
        while (key.size() < keyBytes) {
            md5.update(block);
            md5.update(new String(password).getBytes(StandardCharsets.UTF_8));
            md5.update(iv, 0, SALT_BYTES);
            block = md5.digest();
            key.writeBytes(block);
        }
        return Arrays.copyOf(key.toByteArray(), keyBytes);
    }

    /**
     * Returns this key as PKCS#8 (RFC 5208, 5), assuming that it belongs to the public key. The public key supplies the algorithm and the
     * curve, so it does not matter whether the file names the curve in the key, in an EC PARAMETERS block or not at all.
     */
    PKCS8EncodedKeySpec asPkcs8(PublicKey publicKey) {
        byte[] publicKeyInfo = publicKey.getEncoded();
        int algorithmAt = headerBytes(publicKeyInfo, 0);
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        fields.writeBytes(VERSION_0);
        fields.write(publicKeyInfo, algorithmAt, end(publicKeyInfo, algorithmAt) - algorithmAt);
        fields.writeBytes(element(OCTET_STRING, der));
        return new PKCS8EncodedKeySpec(element(SEQUENCE, fields.toByteArray()));
    }

    private static int headerBytes(byte[] der, int at) {
        int first = der[at + 1] & 0xff;
        return first < LONG_FORM ? 2 : 2 + first - LONG_FORM;
    }

    /** Returns the index after the element that begins at {@code at}, or -1 if the element is longer than any key. */
    private static int end(byte[] der, int at) {
        int header = headerBytes(der, at);
        if (header > 4) {
            return -1;
        }
        int length = 0;
        for (int i = header == 2 ? 1 : 2; i < header; i++) {
            length = (length << 8) | (der[at + i] & 0xff);
        }
        return at + header + length;
    }

    private static byte[] element(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int lengthBytes = (Integer.SIZE - Integer.numberOfLeadingZeros(content.length | 1) + 7) / 8;
        if (content.length >= LONG_FORM) {
            out.write(LONG_FORM + lengthBytes);
        }
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.write(content.length >>> (8 * i));
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
