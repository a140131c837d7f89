package io.paddock.server.auth;

import io.paddock.common.login.JaasLogin;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.security.sasl.SaslException;

/**
 * Accepts SASL authentication from clients or servers. It uses GSSAPI if the JAAS section has logged in to Kerberos,
 * and otherwise DIGEST-MD5 with the section's users. Any thread.
 */
public final class SaslAcceptor {

    private final JaasLogin login;
    private final String protocol;
    private final String realm;
    private final Map<String, String> users;
    private final UnaryOperator<String> names;

    /**
     * @param protocol of DIGEST-MD5: what the service is called there
     * @param realm of DIGEST-MD5: fixed by the protocol, no host name
     * @param users whom DIGEST-MD5 lets in, with their passwords
     * @param names what a user or principal is called here; null if it may not come in
     */
    public SaslAcceptor(
            JaasLogin login, String protocol, String realm, Map<String, String> users, UnaryOperator<String> names) {
        this.login = login;
        this.protocol = protocol;
        this.realm = realm;
        this.users = Map.copyOf(users);
        this.names = names;
    }

    /** A step of Kerberos may take long, so it must not run on an event loop. */
    boolean isKerberos() {
        return login.isKerberos();
    }

    public SaslExchange begin() throws SaslException {
        return login.isKerberos()
                ? SaslExchange.kerberos(login, names)
                : SaslExchange.digest(login, protocol, realm, users, names);
    }
}
