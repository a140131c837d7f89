package io.paddock.server.auth;

import io.paddock.common.AuthId;
import io.paddock.server.access.Identities;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Authenticates a client by the certificate that it presented in the TLS handshake.
 *
 * @param name extracts the client's name from the certificate
 * @param identities adds that name to the client's identities
 */
public record CertificateAuthenticator(CertificateName name, Identities identities) {

    public List<AuthId> with(List<AuthId> existing, X509Certificate certificate) {
        String clientName = name.of(certificate);
        return clientName == null ? existing : identities.withCertificate(existing, clientName);
    }
}
