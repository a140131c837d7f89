package io.paddock.common.tls;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;

/** The store types, named as in {@code keyStore.type} (operations, section 5.1). */
enum StoreType {
    JKS(".jks"),
    PKCS12(".p12"),
    PEM(".pem"),
    BCFKS(".bcfks");

    private static final int JKS_MAGIC = 0xfeedfeed;

    /** The DER tag of a sequence, which is the first byte of a PKCS12 file. */
    private static final byte DER_SEQUENCE = 0x30;

    private final String extension;

    StoreType(String extension) {
        this.extension = extension;
    }

    /** Returns the type with this name, ignoring case, or null if there is none. */
    static StoreType named(String name) {
        for (StoreType type : values()) {
            if (type.name().equalsIgnoreCase(name)) {
                return type;
            }
        }
        return null;
    }

    /** Returns the type for the file's extension, or null if the extension is unknown. */
    static StoreType of(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        for (StoreType type : values()) {
            if (name.endsWith(type.extension)) {
                return type;
            }
        }
        return name.endsWith(".pfx") ? PKCS12 : null;
    }

    /** Guesses the type from the file's content, for an error message. Returns null if the content is not recognized. */
    static StoreType lookingLike(byte[] content) {
        if (new String(content, StandardCharsets.ISO_8859_1).contains("-----BEGIN ")) {
            return PEM;
        }
        if (content.length >= 4
                && (content[0] & 0xff) == JKS_MAGIC >>> 24
                && (content[1] & 0xff) == (JKS_MAGIC >>> 16 & 0xff)) {
            return JKS;
        }
        return content.length > 0 && content[0] == DER_SEQUENCE ? PKCS12 : null;
    }
}
