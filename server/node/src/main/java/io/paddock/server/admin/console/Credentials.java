package io.paddock.server.admin.console;

import io.paddock.common.AuthId;
import io.paddock.server.admin.http.Sender;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The credentials that a page's connection has before the user logs in.
 *
 * @param certificate the client certificate; null if the session gets no identity from one
 * @param identities the identities that the client port would derive from the certificate
 */
record Credentials(InetSocketAddress address, X509Certificate certificate, List<AuthId> identities) {

    /** Adds the identity that every client has in the {@code ip} scheme. */
    List<AuthId> withAddress() {
        AuthId ip = new AuthId("ip", address.getAddress().getHostAddress().split("%", -1)[0]);
        return Stream.concat(identities.stream(), Stream.of(ip)).toList();
    }

    /** A token alone must not grant the identity of a certificate. Each request has to come with the same certificate. */
    boolean isPresentedBy(Sender sender) {
        return certificate == null || sender.certificates().indexOf(certificate) == 0;
    }
}
