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
 * @param dials outgoing connections use TLS; incoming connections may use it in either case
 * @param plainToo this server also accepts plaintext connections
 */
public record PeerTls(LiveTls tls, boolean dials, boolean plainToo) {

    private static final String PEER = "peer";

    /** Before the handlers of the protocol are there. */
    void accept(Channel channel, RejectedConnectionLog complaints) {
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        if (remote == null) {
            return; // It has left; the handler that comes sees that too.
        }
        channel.pipeline()
                .addLast(
                        plainToo ? new TlsDetector(() -> tls.serverHandler(remote)) : tls.serverHandler(remote),
                        new TlsGuard(PEER, why -> complaints.closing(remote, why)));
    }

    /** Encrypts a connection that was made to that host; then tells on its loop. */
    void dialled(Channel channel, String host, int port, Runnable ready, Consumer<String> failed) {
        String refusal = tls.refusal();
        if (refusal != null) {
            failed.accept(refusal);
            return;
        }
        SslHandler handler = tls.clientHandler(host, port);
        TlsGuard untilThen = new TlsGuard(PEER, why -> {}); // The future says it, too.
        handler.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                channel.config().setAutoRead(false); // The protocol is not there yet, and the other side waits for it.
                channel.pipeline().replace(untilThen, null, new TlsGuard(PEER));
                ready.run();
            } else {
                failed.accept(TlsFailure.explanation(done.cause(), PEER));
            }
        });
        channel.pipeline().addLast(handler, untilThen);
        channel.config().setAutoRead(true);
    }
}
