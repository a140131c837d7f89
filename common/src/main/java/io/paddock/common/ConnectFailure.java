package io.paddock.common;

import java.io.IOException;

/** No TCP connection was established. Java has the same exception classes for some failures before and after that point. */
public final class ConnectFailure extends IOException {
    private static final long serialVersionUID = 1L;

    public ConnectFailure(String message, IOException cause) {
        super(message, cause);
    }
}
