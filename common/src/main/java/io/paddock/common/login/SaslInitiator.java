package io.paddock.common.login;

import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * The client side of one SASL exchange. It uses DIGEST-MD5 if the credentials are a password, and GSSAPI if they are a Kerberos ticket.
 * Used by one thread at a time.
 */
public final class SaslInitiator {

    private static final byte[] EMPTY = {};

    private final JaasLogin login;
    private final SaslClient mechanism;

    private SaslInitiator(JaasLogin login, SaslClient mechanism) {
        this.login = login;
        this.mechanism = mechanism;
    }

    /**
     * Starts a SASL exchange.
     *
     * @param protocol the service name for DIGEST-MD5
     * @param realm the realm for DIGEST-MD5; a constant of the protocol, not a host name
     * @param service the server's principal for GSSAPI: {@code name/host}, with or without {@code @REALM}
     */
    public static SaslInitiator begin(JaasLogin login, String protocol, String realm, String service)
            throws SaslException {
        if (!login.isKerberos()) {
            return new SaslInitiator(login, digest(login, protocol, realm));
        }
        int slash = service.indexOf('/');
        int at = service.indexOf('@');
        if (slash < 1 || (at >= 0 && at < slash)) {
            throw new SaslException("The principal " + service + " of the server is not of the form name/host");
        }
        String host = service.substring(slash + 1, at < 0 ? service.length() : at);
        String name = service.substring(0, slash);
        SaslClient mechanism =
                login.as(() -> Sasl.createSaslClient(new String[] {"GSSAPI"}, null, name, host, null, null));
        return new SaslInitiator(login, requireMechanism(mechanism, "GSSAPI"));
    }

    private static SaslClient digest(JaasLogin login, String protocol, String realm) throws SaslException {
        String user = login.user();
        String password = login.password();
        if (user == null || password == null) {
            throw new SaslException(
                    "There is no username and password in " + login.section().where());
        }
        CallbackHandler handler = callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(user);
                } else if (callback instanceof PasswordCallback passwordCallback) {
                    passwordCallback.setPassword(password.toCharArray());
                } else if (callback instanceof RealmCallback realmCallback) {
                    realmCallback.setText(realmCallback.getDefaultText());
                } else {
                    throw new UnsupportedCallbackException(callback);
                }
            }
        };
        return requireMechanism(
                Sasl.createSaslClient(new String[] {"DIGEST-MD5"}, null, protocol, realm, null, handler), "DIGEST-MD5");
    }

    private static SaslClient requireMechanism(SaslClient mechanism, String name) throws SaslException {
        if (mechanism == null) {
            throw new SaslException("This Java has no SASL mechanism " + name);
        }
        return mechanism;
    }

    /** Returns the initial response, which is empty if the server sends the first token. */
    public byte[] first() throws SaslException {
        return mechanism.hasInitialResponse() ? answer(EMPTY) : EMPTY;
    }

    /** Returns the response to the server's challenge, or null if there is nothing more to send. */
    public byte[] answer(byte[] challenge) throws SaslException {
        return login.as(() -> mechanism.evaluateChallenge(challenge));
    }

    /** True once the server has also proved that it knows the secret. */
    public boolean isComplete() {
        return mechanism.isComplete();
    }

    public String mechanism() {
        return mechanism.getMechanismName();
    }
}
