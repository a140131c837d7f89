package io.paddock.server.auth;

/**
 * Authentication is configured but cannot work, and the server must not accept connections without it. The message says
 * what to do.
 */
public final class UnusableLogin extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableLogin(String message, Throwable cause) {
        super(message, cause);
    }
}
