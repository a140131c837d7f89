package io.paddock.server.clientport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.paddock.common.AuthId;
import io.paddock.server.auth.CertificateAuthenticator;
import io.paddock.server.tls.AcceptingHandler;
import io.paddock.server.tls.LiveTls;
import io.paddock.server.tls.PlaintextAlert;
import io.paddock.server.tls.TlsDetector;
import io.paddock.server.tls.TlsGuard;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The TLS setup of a client port.
 *
 * @param plainToo true if the port also accepts plaintext connections
 * @param login authenticates clients that present a certificate
 * @param dropsEarly true if connections are closed before their TLS handshakes while this server is not serving; this also applies to
 *     connections for four-letter commands
 */
public record ClientTls(LiveTls tls, boolean plainToo, CertificateAuthenticator login, boolean dropsEarly) {

    /** Adds the TLS handlers at the front of the pipeline. */
    void install(ChannelPipeline pipeline, InetSocketAddress client, Consumer<String> onFailure) {
        pipeline.addFirst(new TlsGuard("client", onFailure));
        pipeline.addFirst(plainToo ? new TlsDetector(() -> tls.serverHandler(client)) : tls.serverHandler(client));
        if (!plainToo) {
            pipeline.addFirst(new PlaintextAlert());
        }
    }

    /**
     * Returns true if a handshake step of this connection is queued or running, or finished less than {@code responseMs} ago. Such a client
     * must not be treated as idle, because in a burst of connections the server itself can delay a handshake.
     */
    boolean isAwaited(ChannelHandlerContext context, long responseMs) {
        AcceptingHandler handler = context.pipeline().get(AcceptingHandler.class);
        return handler != null && handler.isAwaited(responseMs);
    }

    /** Returns the given identities, plus the identity of the client's certificate if it presented one. Call after the handshake. */
    List<AuthId> identities(ChannelHandlerContext context, List<AuthId> identities) {
        List<X509Certificate> chain = certificates(context);
        return chain.isEmpty() ? identities : login.with(identities, chain.get(0));
    }

    /** Returns the client's verified chain, with its own certificate first. Empty without TLS or without a certificate. */
    static List<X509Certificate> certificates(ChannelHandlerContext context) {
        SslHandler handler = context.pipeline().get(SslHandler.class);
        if (handler == null) {
            return List.of();
        }
        try {
            return Stream.of(handler.engine().getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException anonymous) {
            return List.of();
        }
    }
}
