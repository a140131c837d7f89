package io.paddock.server.admin.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.ssl.SslHandler;
import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.tls.LiveTls;
import io.paddock.server.tls.TlsDetector;
import io.paddock.server.tls.TlsGuard;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS setup of an HTTP port (operations, section 10.4).
 *
 * @param plainToo true if the port also accepts plaintext requests
 * @param portName the name of the port in log lines
 */
public record Https(LiveTls tls, boolean plainToo, String portName) {

    private static final Logger LOG = LoggerFactory.getLogger(Https.class);
    private static final LogLimiter FAILURES = new LogLimiter(10, " (and %s more since the last line)");

    /** Adds the {@code Strict-Transport-Security} header, which tells browsers to use only HTTPS. */
    private static final class HstsHandler extends ChannelOutboundHandlerAdapter {

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // The returned future is the caller's promise.
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof HttpResponse response && isEncrypted(context.channel())) {
                response.headers().set("strict-transport-security", "max-age=86400; includeSubDomains");
            }
            context.write(message, promise);
        }
    }

    /** Appends the TLS handlers to the pipeline. */
    public void appendTo(ChannelPipeline pipeline, InetSocketAddress client) {
        pipeline.addLast(plainToo ? new TlsDetector(() -> tls.serverHandler(client)) : tls.serverHandler(client));
        pipeline.addLast(new TlsGuard("HTTP client", reason -> warn(client, reason)));
    }

    /** Appends the handler that adds the HSTS header. It must come after the HTTP codec. */
    static void appendHeaderTo(ChannelPipeline pipeline) {
        pipeline.addLast(new HstsHandler());
    }

    private void warn(InetSocketAddress client, String reason) {
        String suffix = FAILURES.tryLog(System.nanoTime());
        if (suffix != null) {
            LOG.warn("TLS handshake with {} failed on {}: {}{}", client, portName, reason, suffix);
        }
    }

    static boolean isEncrypted(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null;
    }
}
