package io.paddock.common.tls;

import javax.net.ssl.SSLException;

/** Signals that a port has responded to plaintext with a TLS alert. */
public final class TlsRequired extends SSLException {
    private static final long serialVersionUID = 1;

    public TlsRequired(String message) {
        super(message);
    }
}
