package io.paddock.server.auth;

/**
 * Authentication is configured but cannot work, and the server must not accept connections without it. The message says
 * what to do.
 */
public final class AuthSetupFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    AuthSetupFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
