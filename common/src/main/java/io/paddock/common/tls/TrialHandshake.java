package io.paddock.common.tls;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Tests a server's TLS context by starting a handshake in memory. This finds settings in which Java supports the TLS versions, the cipher
 * suites and the key individually, but no client could connect with their combination.
 */
final class TrialHandshake {

    private TrialHandshake() {}

    /**
     * Returns the context, or throws if a client that offers all enabled versions and cipher suites would fail before certificate
     * verification.
     */
    static TlsContext passed(TlsContext context) throws TlsProblem {
        TlsSettings settings = context.settings();
        boolean usual = settings.cipherSuites().isEmpty() && context.protocols().contains("TLSv1.3");
        if (usual || context.ownCertificates().isEmpty()) {
            return context; // Skip the trial, because it adds noticeably to the startup time.
        }
        try {
            exchangeHello(context);
            return context;
        } catch (SSLException e) {
            List<String> keys = context.ownCertificates().stream()
                    .map(own -> own.getPublicKey().getAlgorithm())
                    .toList();
            throw new TlsProblem(
                    settings.cipherSuites().isEmpty() ? settings.protocolsKey() : settings.prefix() + "ciphersuites",
                    "No client could connect over " + String.join(" or ", context.protocols()) + " with the "
                            + String.join(" or ", keys) + " key in "
                            + settings.keyStore().location() + ": " + e.getMessage(),
                    "TLSv1.3 or TLSv1.2, and a cipher suite of that version for this kind of key");
        }
    }

    private static void exchangeHello(TlsContext context) throws SSLException {
        SSLEngine client = context.clientEngine("localhost", 0);
        SSLEngine server = context.serverEngine(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        ByteBuffer wire = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), wire);
        server.unwrap(wire.flip(), ByteBuffer.allocate(server.getSession().getApplicationBufferSize()));
        for (Runnable task = server.getDelegatedTask(); task != null; task = server.getDelegatedTask()) {
            task.run();
        }
        server.wrap(ByteBuffer.allocate(0), wire.clear()); // Throws any error from the delegated tasks.
    }
}
