package io.paddock.common.tls;

import java.io.IOException;

/** An error in the TLS configuration. The message names the file, the key and the remedy, and contains no secret. */
public final class TlsProblem extends IOException {

    private static final long serialVersionUID = 1;

    private final String text;
    private final String key;
    private final String expected;

    public TlsProblem(String key, String text, String expected) {
        super(text + " (" + key + "; expected " + expected + ")");
        this.text = text;
        this.key = key;
        this.expected = expected;
    }

    /** What is wrong, without key and remedy. */
    public String text() {
        return text;
    }

    /** The key that is to blame, with its prefix: {@code ssl.keyStore.location}. */
    public String key() {
        return key;
    }

    /** What would be right, as a clause. */
    public String expected() {
        return expected;
    }
}
