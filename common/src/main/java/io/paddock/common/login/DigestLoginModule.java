package io.paddock.common.login;

import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.spi.LoginModule;

/**
 * Supplies the user name and password of a JAAS section for DIGEST-MD5. The module verifies nothing. It supplies no
 * credentials for a server's section that only lists users. {@code LoginContext} creates one instance per login.
 */
public final class DigestLoginModule implements LoginModule {

    static final String USER_OPTION = "username";
    static final String PASSWORD_OPTION = "password";
    static final String USER_PREFIX = "user_";

    private Subject subject;
    private Object user;
    private Object password;

    @Override
    public void initialize(Subject newSubject, CallbackHandler handler, Map<String, ?> shared, Map<String, ?> options) {
        subject = newSubject;
        user = options.get(USER_OPTION);
        password = options.get(PASSWORD_OPTION);
    }

    @Override
    public boolean login() {
        return true;
    }

    @Override
    public boolean commit() {
        if (user != null) {
            subject.getPublicCredentials().add(user);
        }
        if (password != null) {
            subject.getPrivateCredentials().add(password);
        }
        return true;
    }

    @Override
    public boolean abort() {
        return true;
    }

    @Override
    public boolean logout() {
        subject.getPublicCredentials().remove(user);
        subject.getPrivateCredentials().remove(password);
        return true;
    }
}
