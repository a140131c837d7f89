package io.paddock.server.auth;

import io.paddock.common.AuthId;
import io.paddock.server.access.Identities;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Who somebody is by the certificate that was shown in a TLS handshake.
 *
 * @param name what those are called who show one
 * @param identities adds that name to them
 */
public record CertificateLogin(CertificateName name, Identities identities) {

    public List<AuthId> with(List<AuthId> who, X509Certificate shown) {
        String called = name.of(shown);
        return called == null ? who : identities.withCertificate(who, called);
    }
}
