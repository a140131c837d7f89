package io.paddock.common;

import java.io.IOException;

/** Signals that no TCP connection was established. Java uses the same exception classes for some failures before and after connecting. */
public final class ConnectFailure extends IOException {
    private static final long serialVersionUID = 1L;

    public ConnectFailure(String message, IOException cause) {
        super(message, cause);
    }
}
