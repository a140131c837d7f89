package io.paddock.server.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.paddock.common.tls.TlsFailure;
import java.io.IOException;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * Closes a connection whose TLS handshake failed, and hides the failure from the protocol's handlers. It follows the TLS handler in
 * the pipeline.
 *
 * <p>Owned by the event loop of its connection.
 */
public final class TlsGuard extends ChannelInboundHandlerAdapter {

    private final String peer;
    private final Consumer<String> onFailure;
    private boolean reported;

    /** Creates a guard that passes a failure to the next handler as an {@link IOException}. That handler must close the connection. */
    public TlsGuard(String peer) {
        this(peer, null);
    }

    /**
     * @param peer the term for the other side in messages, such as {@code client}
     * @param onFailure called once with the reason for a TLS failure, as a clause for a log message; not called if the peer simply
     *     disconnected
     */
    public TlsGuard(String peer, Consumer<String> onFailure) {
        this.peer = peer;
        this.onFailure = onFailure;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
            fail(ctx, handshake.cause());
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        Throwable inner = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        if (cause instanceof DecoderException || cause instanceof SSLException) {
            fail(ctx, inner);
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // There is nothing to do for a socket that cannot be closed.
    private void fail(ChannelHandlerContext ctx, Throwable cause) {
        if (onFailure == null) {
            ctx.fireExceptionCaught(new IOException(TlsFailure.explanation(cause, peer), cause));
            return;
        }
        if (!reported && !TlsFailure.isDeparture(cause)) {
            reported = true;
            onFailure.accept(TlsFailure.explanation(cause, peer));
        }
        ctx.close();
    }
}
