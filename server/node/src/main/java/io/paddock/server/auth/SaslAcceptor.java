package io.paddock.server.auth;

import io.paddock.common.login.JaasLogin;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.security.sasl.SaslException;

/**
 * Accepts SASL authentication from clients or servers. It uses GSSAPI if the JAAS section has logged in to Kerberos,
 * and otherwise DIGEST-MD5 with the section's users. Thread-safe.
 */
public final class SaslAcceptor {

    private final JaasLogin login;
    private final String protocol;
    private final String realm;
    private final Map<String, String> users;
    private final UnaryOperator<String> names;

    /**
     * @param protocol the service name for DIGEST-MD5
     * @param realm the realm for DIGEST-MD5; a constant of the protocol, not a host name
     * @param users the users that DIGEST-MD5 accepts, with their passwords
     * @param names maps a user or principal to its ID on this server, or to null to reject it
     */
    public SaslAcceptor(
            JaasLogin login, String protocol, String realm, Map<String, String> users, UnaryOperator<String> names) {
        this.login = login;
        this.protocol = protocol;
        this.realm = realm;
        this.users = Map.copyOf(users);
        this.names = names;
    }

    /** A Kerberos step may block, so it must not run on an event loop. */
    boolean isKerberos() {
        return login.isKerberos();
    }

    public SaslExchange begin() throws SaslException {
        return login.isKerberos()
                ? SaslExchange.kerberos(login, names)
                : SaslExchange.digest(login, protocol, realm, users, names);
    }
}
