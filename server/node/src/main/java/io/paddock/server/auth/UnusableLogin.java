package io.paddock.server.auth;

import javax.security.auth.login.LoginException;

/** Logins are configured and cannot work: nobody is to be let in without. The message says what to do. */
public final class UnusableLogin extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableLogin(LoginException why) {
        super(why.getMessage(), why);
    }

    UnusableLogin(String message, Throwable cause) {
        super(message, cause);
    }
}
