package io.paddock.common.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * A further check of a peer whose certificate comes from a trusted CA. The check may block on DNS lookups, because no
 * I/O thread waits for it.
 */
@FunctionalInterface
public interface PeerCheck {

    /**
     * Throws, with a clause about the certificate, if the other side is not let in.
     *
     * @param host of a client the address that it comes from, of a server the host that was dialled
     */
    void check(X509Certificate certificate, String host) throws CertificateException;

    /** The certificate has to name that host. */
    static PeerCheck ofHost(boolean reverseNames) {
        return (certificate, host) -> {
            CertificateNames names = CertificateNames.of(certificate);
            if (!names.include(host) && !(reverseNames && names.include(nameOf(host)))) {
                throw new CertificateException("it is for " + names + ", and not for " + host);
            }
        };
    }

    /** The name that belongs to an address, or the address again. */
    private static String nameOf(String address) {
        try {
            return InetAddress.getByName(address).getCanonicalHostName();
        } catch (UnknownHostException e) {
            return address;
        }
    }
}
