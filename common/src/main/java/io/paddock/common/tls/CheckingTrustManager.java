package io.paddock.common.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Runs Java's certificate validation, and then a {@link PeerCheck} of the peer's identity. A peer that presents one of
 * this process's own certificates skips the identity check.
 */
final class CheckingTrustManager extends X509ExtendedTrustManager {

    /**
     * The certificate is trusted, but the peer fails the identity check. The message is a sentence fragment such as "it is for a, and not
     * for b".
     */
    static final class PeerRejected extends CertificateException {
        private static final long serialVersionUID = 1;

        PeerRejected(String message) {
            super(message);
        }
    }

    /** A suppressed exception that names the rejected certificate, because Java's own exception does not. */
    static final class PresentedCertificate extends Exception {
        private static final long serialVersionUID = 1;
        private static final int NAME_MAX = 120;

        PresentedCertificate(X509Certificate certificate) {
            super(name(certificate.getSubjectX500Principal()) + ", signed by "
                    + name(certificate.getIssuerX500Principal()));
        }

        /** Returns the name in sanitized and shortened form, because it comes from an untrusted peer. */
        private static String name(X500Principal principal) {
            String name = principal.getName().replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
            return "'" + (name.length() > NAME_MAX ? name.substring(0, NAME_MAX) + "..." : name) + "'";
        }
    }

    private interface ChainValidation {
        void run() throws CertificateException;
    }

    private static final PeerCheck NONE = (certificate, host) -> {};

    private final X509ExtendedTrustManager java;
    private final List<X509Certificate> own;
    private final PeerCheck clients;
    private final PeerCheck servers;

    /** Creates the trust manager. {@code clients} and {@code servers} may be null for no identity check. */
    CheckingTrustManager(
            X509ExtendedTrustManager java, List<X509Certificate> own, PeerCheck clients, PeerCheck servers) {
        this.java = java;
        this.own = own;
        this.clients = clients == null ? NONE : clients;
        this.servers = servers == null ? NONE : servers;
    }

    private static void validateChain(X509Certificate certificate, ChainValidation validation)
            throws CertificateException {
        try {
            validation.run();
        } catch (CertificateException refused) {
            refused.addSuppressed(new PresentedCertificate(certificate));
            throw refused;
        }
    }

    private void check(PeerCheck check, X509Certificate certificate, String host) throws CertificateException {
        if (own.contains(certificate)) {
            return;
        }
        try {
            check.check(certificate, host);
        } catch (CertificateException e) {
            throw new PeerRejected(e.getMessage());
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        validateChain(chain[0], () -> java.checkClientTrusted(chain, type, engine));
        check(clients, chain[0], engine.getPeerHost());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        validateChain(chain[0], () -> java.checkClientTrusted(chain, type, socket));
        check(clients, chain[0], socket.getInetAddress().getHostAddress());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new PeerRejected("the client's address is unknown");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        validateChain(chain[0], () -> java.checkServerTrusted(chain, type, engine));
        check(servers, chain[0], engine.getPeerHost());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        validateChain(chain[0], () -> java.checkServerTrusted(chain, type, socket));
        check(servers, chain[0], socket.getInetAddress().getHostAddress());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new PeerRejected("the server's address is unknown");
    }

    /** Checks a chain outside a handshake. The caller has verified that the client holds the private key. */
    boolean trustsClient(X509Certificate[] chain, String address) {
        try {
            java.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            check(clients, chain[0], address);
            return true;
        } catch (CertificateException untrusted) {
            return false;
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return java.getAcceptedIssuers();
    }
}
