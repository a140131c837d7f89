package io.paddock.server.access;

import io.paddock.common.AuthId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * Scheme {@code x509}: the subject of the certificate that the client showed in the TLS handshake, in RFC 2253 form, or what
 * {@code CertificateName} takes instead. The handshake refuses certificates that are not trusted, so an auth packet has only to ask
 * whether there was one.
 *
 * @param subjects ids are subjects; else any text is one
 */
record X509Scheme(boolean subjects, String superUser) implements Scheme {

    static final String NAME = "x509";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isValid(String id) {
        try {
            return !subjects || new X500Principal(id) != null;
        } catch (IllegalArgumentException noName) {
            return false;
        }
    }

    @Override
    public String mistakeIn(String id) {
        String spelling = subjects ? new X500Principal(id).getName() : id;
        return spelling.equals(id) ? null : "no certificate has a subject with this spelling; write x509:" + spelling;
    }

    @Override
    public boolean matches(String own, String id) {
        return own.equals(id) || own.equals(superUser);
    }

    @Override
    public Function<String, Collection<String>> index(Set<String> ids) {
        return own -> own.equals(superUser)
                ? ids
                : Stream.of(own).filter(ids::contains).toList();
    }

    @Override
    public boolean isAuthenticated() {
        return true;
    }

    @Override
    public Decision onPacket(byte[] auth, List<AuthId> who) {
        return who.stream().anyMatch(this::has) ? Decision.accepted(who) : Decision.refused(who);
    }
}
