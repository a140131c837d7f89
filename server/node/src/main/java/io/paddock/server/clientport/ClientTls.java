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
 * @param plainToo the port also accepts plaintext connections
 * @param login authenticates clients that present a certificate
 * @param dropsEarly while this server is not serving, it closes connections before their handshakes, including those of
 *     operators
 */
public record ClientTls(LiveTls tls, boolean plainToo, CertificateAuthenticator login, boolean dropsEarly) {

    /** Puts what decrypts in front of the handlers that are there. */
    void install(ChannelPipeline pipeline, InetSocketAddress client, Consumer<String> onFailure) {
        pipeline.addFirst(new TlsGuard("client", onFailure));
        pipeline.addFirst(plainToo ? new TlsDetector(() -> tls.serverHandler(client)) : tls.serverHandler(client));
        if (!plainToo) {
            pipeline.addFirst(new PlaintextAlert());
        }
    }

    /** Whether the client waits for this server to calculate its handshake, or did within this time: many may have come at once. */
    boolean isAwaited(ChannelHandlerContext context, long answerMs) {
        AcceptingHandler handler = context.pipeline().get(AcceptingHandler.class);
        return handler != null && handler.isAwaited(answerMs);
    }

    /** Adds who the client is by its certificate, if it has shown one. Behind the handshake. */
    List<AuthId> identities(ChannelHandlerContext context, List<AuthId> who) {
        List<X509Certificate> chain = certificates(context);
        return chain.isEmpty() ? who : login.with(who, chain.get(0));
    }

    /** The client's verified chain, with its own certificate first. Empty without TLS or without a certificate. */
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
