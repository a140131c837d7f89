package io.paddock.server.auth;

import io.paddock.common.login.JaasLogin;
import io.paddock.common.login.SaslFailure;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;

/** The accepting side of one SASL exchange. Used by one thread at a time. */
public final class SaslExchange {

    private final JaasLogin login;
    private final SaslCallbacks callbackHandler;
    private final SaslServer mechanism;

    private SaslExchange(JaasLogin login, SaslCallbacks callbackHandler, SaslServer mechanism) throws SaslException {
        if (mechanism == null) {
            throw new SaslException(
                    "This Java has no SASL mechanism " + (login.isKerberos() ? "GSSAPI" : "DIGEST-MD5"));
        }
        this.login = login;
        this.callbackHandler = callbackHandler;
        this.mechanism = mechanism;
    }

    static SaslExchange digest(
            JaasLogin login, String protocol, String realm, Map<String, String> users, UnaryOperator<String> names)
            throws SaslException {
        SaslCallbacks callbackHandler = new SaslCallbacks(users, names);
        return new SaslExchange(
                login, callbackHandler, Sasl.createSaslServer("DIGEST-MD5", protocol, realm, null, callbackHandler));
    }

    static SaslExchange kerberos(JaasLogin login, UnaryOperator<String> names) throws SaslException {
        String principal = login.principal();
        int slash = principal.indexOf('/');
        int at = principal.indexOf('@');
        if (slash < 1 || at < slash) {
            throw new SaslException("The principal " + principal + " of "
                    + login.section().where() + " is not of the form name/host@REALM");
        }
        String service = principal.substring(0, slash);
        String host = principal.substring(slash + 1, at);
        SaslCallbacks callbackHandler = new SaslCallbacks(Map.of(), names);
        return new SaslExchange(
                login,
                callbackHandler,
                login.as(() -> Sasl.createSaslServer("GSSAPI", service, host, null, callbackHandler)));
    }

    /**
     * Processes a token, and returns the response token. The result may be null once the exchange is complete.
     *
     * @throws SaslException if authentication fails; the message is a clause that gives the reason, and contains no secret
     */
    public byte[] answer(byte[] token) throws SaslException {
        try {
            return login.as(() -> mechanism.evaluateResponse(token));
        } catch (SaslException refused) {
            throw new SaslException(
                    callbackHandler.failureReason(login, refused)); // The message replaces the chain of causes.
        } catch (RuntimeException unexpected) {
            // The JDK's mechanisms do not validate all input, such as a malformed number or an empty name.
            throw new SaslException(isComplete() ? "authentication is already complete" : "malformed SASL token");
        }
    }

    public boolean isComplete() {
        return mechanism.isComplete();
    }

    /** Returns the ID of the authenticated user or server. */
    public String id() {
        return mechanism.getAuthorizationID();
    }

    /** Handles the callbacks of the SASL mechanism. */
    private static final class SaslCallbacks implements CallbackHandler {

        private final Map<String, String> users;
        private final UnaryOperator<String> names;
        /** The user name that the other side sent; null until it has sent one. */
        private String user;

        private SaslCallbacks(Map<String, String> users, UnaryOperator<String> names) {
            this.users = users;
            this.names = names;
        }

        @Override
        public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    user = name.getDefaultName();
                    if (users.containsKey(user)) {
                        name.setName(user);
                    }
                } else if (callback instanceof PasswordCallback passwordCallback) {
                    String password = user == null ? null : users.get(user);
                    passwordCallback.setPassword(password == null ? null : password.toCharArray());
                } else if (callback instanceof RealmCallback realm) {
                    realm.setText(realm.getDefaultText());
                } else if (callback instanceof AuthorizeCallback authorize) {
                    decide(authorize);
                } else {
                    throw new UnsupportedCallbackException(callback);
                }
            }
        }

        /** Derives the ID from the authenticated name, and ignores any other authorization ID that the other side requested. */
        private void decide(AuthorizeCallback callback) {
            user = callback.getAuthenticationID();
            String name = names.apply(user);
            callback.setAuthorized(name != null);
            callback.setAuthorizedID(name);
        }

        private String failureReason(JaasLogin login, SaslException refused) {
            if (user == null) {
                return SaslFailure.reason(refused);
            } else if (login.isKerberos()) {
                // The ticket was valid. A principal with a valid ticket is refused only in authentication between
                // servers.
                return "principal " + SaslFailure.shown(user) + " is not a server of this ensemble; expected"
                        + " name/host@REALM with the host of a server.N line (see kerberos.canonicalizeHostNames)";
            }
            String shown = "user " + SaslFailure.shown(user);
            return users.containsKey(user)
                    ? shown + " sent a wrong password; see " + login.section().where()
                    : shown + " is not in " + login.section().where() + "; add a user_<name> option there";
        }
    }
}
