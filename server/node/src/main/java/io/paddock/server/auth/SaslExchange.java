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
    private final SaslCallbacks answers;
    private final SaslServer mechanism;

    private SaslExchange(JaasLogin login, SaslCallbacks answers, SaslServer mechanism) throws SaslException {
        if (mechanism == null) {
            throw new SaslException(
                    "This Java has no SASL mechanism " + (login.isKerberos() ? "GSSAPI" : "DIGEST-MD5"));
        }
        this.login = login;
        this.answers = answers;
        this.mechanism = mechanism;
    }

    static SaslExchange digest(
            JaasLogin login, String protocol, String realm, Map<String, String> users, UnaryOperator<String> names)
            throws SaslException {
        SaslCallbacks answers = new SaslCallbacks(users, names);
        return new SaslExchange(login, answers, Sasl.createSaslServer("DIGEST-MD5", protocol, realm, null, answers));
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
        SaslCallbacks answers = new SaslCallbacks(Map.of(), names);
        return new SaslExchange(
                login, answers, login.as(() -> Sasl.createSaslServer("GSSAPI", service, host, null, answers)));
    }

    /**
     * What to answer; may be null when all is said.
     *
     * @throws SaslException if the other side cannot come in; the message is a clause that says why, and holds no secret
     */
    public byte[] answer(byte[] token) throws SaslException {
        try {
            return login.as(() -> mechanism.evaluateResponse(token));
        } catch (SaslException refused) {
            throw new SaslException(answers.complaint(login, refused)); // All that its causes say.
        } catch (RuntimeException unexpected) {
            // Java's mechanisms do not look at all that a stranger may send: a number that is none, an empty name.
            throw new SaslException(isComplete() ? "authentication is already complete" : "malformed SASL token");
        }
    }

    public boolean isComplete() {
        return mechanism.isComplete();
    }

    /** What the one who has logged in is called here. */
    public String id() {
        return mechanism.getAuthorizationID();
    }

    /** Handles the callbacks of the SASL mechanism. */
    private static final class SaslCallbacks implements CallbackHandler {

        private final Map<String, String> users;
        private final UnaryOperator<String> names;
        /** As the other side gave it; null until it did. */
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
                } else if (callback instanceof PasswordCallback word) {
                    String password = user == null ? null : users.get(user);
                    word.setPassword(password == null ? null : password.toCharArray());
                } else if (callback instanceof RealmCallback realm) {
                    realm.setText(realm.getDefaultText());
                } else if (callback instanceof AuthorizeCallback authorize) {
                    decide(authorize);
                } else {
                    throw new UnsupportedCallbackException(callback);
                }
            }
        }

        /** Who has proved to be A is A, whomever it asked to be taken for. */
        private void decide(AuthorizeCallback asked) {
            user = asked.getAuthenticationID();
            String name = names.apply(user);
            asked.setAuthorized(name != null);
            asked.setAuthorizedID(name);
        }

        private String complaint(JaasLogin login, SaslException refused) {
            if (user == null) {
                return SaslFailure.reason(refused);
            } else if (login.isKerberos()) {
                // The ticket was valid. Only quorum authentication refuses a principal after that.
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
