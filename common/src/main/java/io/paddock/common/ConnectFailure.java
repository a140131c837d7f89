package io.paddock.common;

import java.io.IOException;

/**
 * Signals that no TCP connection was established. Callers need this class because Java throws the same exceptions for some failures that
 * occur before and after connecting.
 */
public final class ConnectFailure extends IOException {
    private static final long serialVersionUID = 1L;

    public ConnectFailure(String message, IOException cause) {
        super(message, cause);
    }
}
