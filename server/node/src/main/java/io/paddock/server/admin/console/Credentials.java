package io.paddock.server.admin.console;

import io.paddock.common.AuthId;
import io.paddock.server.admin.http.Sender;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The credentials that the HTTP connection of a web console page has before the user logs in.
 *
 * @param certificate the client certificate; null if the session gets no identity from a certificate
 * @param identities the identities that the client port would derive from the certificate
 */
record Credentials(InetSocketAddress address, X509Certificate certificate, List<AuthId> identities) {

    /** Returns the identities, plus the identity that every client has in the {@code ip} scheme. */
    List<AuthId> withAddress() {
        AuthId ip = new AuthId("ip", address.getAddress().getHostAddress().split("%", -1)[0]);
        return Stream.concat(identities.stream(), Stream.of(ip)).toList();
    }

    /**
     * True if the request came with this certificate, or if there is none. The session token alone must not grant the certificate's
     * identity, so each request has to present the certificate again.
     */
    boolean isPresentedBy(Sender sender) {
        return certificate == null || sender.certificates().indexOf(certificate) == 0;
    }
}
