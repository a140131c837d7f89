package io.paddock.server.peerport.transport;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.paddock.common.tls.TlsFailure;
import io.paddock.server.tls.LiveTls;
import io.paddock.server.tls.TlsDetector;
import io.paddock.server.tls.TlsGuard;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/**
 * The TLS setup of connections between servers (specification, quorum protocol 4.9).
 *
 * @param dials true if outgoing connections use TLS; incoming connections may use TLS in either case
 * @param plainToo true if this server also accepts plaintext connections
 */
public record PeerTls(LiveTls tls, boolean dials, boolean plainToo) {

    private static final String PEER = "peer";

    /** Adds the TLS handlers to an accepted connection. Call before the protocol's handlers are added. */
    void accept(Channel channel, RejectedConnectionLog rejections) {
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        if (remote == null) {
            return; // The peer has disconnected; the next handler detects that too.
        }
        channel.pipeline()
                .addLast(
                        plainToo ? new TlsDetector(() -> tls.serverHandler(remote)) : tls.serverHandler(remote),
                        new TlsGuard(PEER, reason -> rejections.closing(remote, reason)));
    }

    /** Starts TLS on an outgoing connection to this host. Calls {@code ready} or {@code failed} on the connection's event loop. */
    void dialled(Channel channel, String host, int port, Runnable ready, Consumer<String> failed) {
        String refusal = tls.refusal();
        if (refusal != null) {
            failed.accept(refusal);
            return;
        }
        SslHandler handler = tls.clientHandler(host, port);
        TlsGuard handshakeGuard = new TlsGuard(PEER, reason -> {}); // The handshake future reports the failure.
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                channel.config().setAutoRead(false); // Reading resumes once the protocol's handlers are added.
                channel.pipeline().replace(handshakeGuard, null, new TlsGuard(PEER));
                ready.run();
            } else {
                failed.accept(TlsFailure.explanation(done.cause(), PEER));
            }
        });
        channel.pipeline().addLast(handler, handshakeGuard);
        channel.config().setAutoRead(true);
    }
}
