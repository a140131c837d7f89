package io.paddock.common.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/**
 * Checks a peer's identity, such as its host name, after its certificate chain has been validated. The check may block on DNS lookups,
 * because no I/O thread waits for it.
 */
@FunctionalInterface
public interface PeerCheck {

    /**
     * Throws if the peer is rejected. The exception's message is a sentence fragment that refers to the certificate as "it".
     *
     * @param host a client's source address, or the host that was used to connect to a server
     */
    void check(X509Certificate certificate, String host) throws CertificateException;

    /** Returns a check that requires the certificate to name the host, or optionally the host's reverse DNS name. */
    static PeerCheck ofHost(boolean reverseNames) {
        return (certificate, host) -> {
            CertificateNames names = CertificateNames.of(certificate);
            if (!names.include(host) && !(reverseNames && names.include(nameOf(host)))) {
                throw new CertificateException("it is for " + names + ", and not for " + host);
            }
        };
    }

    /** Returns the reverse DNS name of the address, or the address itself if the lookup fails. */
    private static String nameOf(String address) {
        try {
            return InetAddress.getByName(address).getCanonicalHostName();
        } catch (UnknownHostException e) {
            return address;
        }
    }
}
