package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.List;
import java.util.Set;

/** Names those whom somebody else has authenticated: the network, TLS, SASL (client protocol, section 7.1). Immutable. */
public final class Identities {

    static final String SUPER_SCHEME = "super";

    /** Whoever has this identity passes every permission check. */
    public static final AuthId SUPER = new AuthId(SUPER_SCHEME, "");

    private final Set<String> saslSuperUsers;
    private final String x509SuperUser;

    public Identities(AuthOptions options) {
        saslSuperUsers = Set.copyOf(options.saslSuperUsers());
        x509SuperUser = options.x509SuperUser();
    }

    /**
     * The identities after a handshake with a client certificate that is trusted.
     *
     * @param name what it says the client is called: its subject in RFC 2253 form, as a rule
     */
    public List<AuthId> withCertificate(List<AuthId> who, String name) {
        AuthId identity = new AuthId(X509Scheme.NAME, name);
        return name.equals(x509SuperUser) ? with(who, SUPER, identity) : with(who, identity);
    }

    /** The identities after SASL has authenticated the client as this authorization id. */
    public List<AuthId> withSasl(List<AuthId> who, String authorizationId) {
        AuthId identity = new AuthId(SaslScheme.NAME, authorizationId);
        return saslSuperUsers.contains(authorizationId) ? with(who, SUPER, identity) : with(who, identity);
    }

    /** Both, each identity once. */
    public static List<AuthId> with(List<AuthId> who, AuthId... added) {
        List<AuthId> all = who;
        for (AuthId identity : added) {
            all = IdentityList.with(all, identity);
        }
        return all;
    }

    public static boolean isSuper(List<AuthId> who) {
        for (int i = 0; i < who.size(); i++) {
            if (who.get(i).scheme().equals(SUPER_SCHEME)) {
                return true;
            }
        }
        return false;
    }
}
