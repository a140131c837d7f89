package io.paddock.tests.server.tls;

import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.tls.TlsContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Runs one TLS handshake in memory. Both sides verify each other as they would over a network. */
final class Handshake {

    private static final int BUFFER_BYTES = 1 << 16;

    /** More than any handshake takes. */
    private static final int TURNS_MAX = 50;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private Handshake() {}

    /**
     * Throws what the side throws that does not let the other one in.
     *
     * @param host by which the client calls the server; the client itself comes from 127.0.0.1
     */
    static void between(TlsContext client, TlsContext server, String host) throws SSLException {
        SSLEngine dials = client.clientEngine(host, 2281);
        SSLEngine accepts = server.serverEngine(new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000));
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        for (int turn = 0; turn < TURNS_MAX; turn++) {
            goOn(dials, toClient, toServer);
            goOn(accepts, toServer, toClient);
            if (isDone(dials) && isDone(accepts) && toServer.position() == 0 && toClient.position() == 0) {
                return;
            }
        }
        throw new AssertionError("the handshake did not finish");
    }

    /** Delivers what two channels in memory send to each other, until both are silent. */
    static void exchange(EmbeddedChannel one, EmbeddedChannel other) {
        while (!one.outboundMessages().isEmpty() || !other.outboundMessages().isEmpty()) {
            if (one.outboundMessages().isEmpty()) {
                one.writeInbound(other.outboundMessages().remove());
            } else {
                other.writeInbound(one.outboundMessages().remove());
            }
        }
    }

    private static boolean isDone(SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING
                && !engine.getSession().getProtocol().equals("NONE");
    }

    private static void goOn(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        in.flip();
        if (in.hasRemaining()) {
            engine.unwrap(in, ByteBuffer.allocate(BUFFER_BYTES));
        }
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP || (in.position() == 0 && !isDone(engine))) {
            engine.wrap(NOTHING.duplicate(), out);
        }
    }
}
