package io.paddock.server.auth;

/** Logins are configured and cannot work: nobody is to be let in without. The message says what to do. */
public final class UnusableLogin extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableLogin(String message, Throwable cause) {
        super(message, cause);
    }
}
