package io.paddock.benchmarks.load;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.paddock.common.tls.TlsContext;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Many TLS clients that connect at once, each to open its own session. Like a real client, a client that gets no
 * session in time disconnects and retries. The clients use OpenSSL if available, because with the JDK's engine they
 * would need as much CPU time as the server. Owned by one thread at a time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Whatever fails ends in a closed connection, and another attempt.
public final class TlsConnectBurst implements AutoCloseable {

    private static final int SESSION_TIMEOUT_MS = 30_000;

    /** What a client with that session timeout gives each of three servers. */
    private static final int ATTEMPT_S = 10;

    private static final int PAUSE_S = 1;
    private static final int ALL_SERVED_S_MAX = 60;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ChannelGroup served = new DefaultChannelGroup(loop.next());
    private final CountDownLatch unserved;
    private final Bootstrap bootstrap;
    private volatile boolean over;

    private TlsConnectBurst(Target target, int count) throws IOException {
        TlsContext.Managers own = target.tls().managers();
        SslContext tls = SslContextBuilder.forClient()
                .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                .keyManager(new OpenSslCachingX509KeyManagerFactory(own.keys()))
                .trustManager(own.trust())
                .endpointIdentificationAlgorithm(null)
                .build();
        unserved = new CountDownLatch(count);
        bootstrap = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .remoteAddress(InetAddress.getLoopbackAddress(), target.port())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        SslHandler handler = tls.newHandler(channel.alloc()); // Without a host it resumes nothing.
                        handler.setHandshakeTimeoutMillis(0);
                        channel.pipeline().addLast(handler, new Attempt());
                    }
                });
    }

    /** Returns when all of them have a session, or after a minute. */
    public static TlsConnectBurst come(Target target, int count) throws IOException {
        TlsConnectBurst crowd = new TlsConnectBurst(target, count);
        for (int i = 0; i < count; i++) {
            crowd.connect();
        }
        try {
            crowd.unserved.await(ALL_SERVED_S_MAX, TimeUnit.SECONDS);
            crowd.over = true;
        } catch (InterruptedException e) {
            crowd.close();
            throw new InterruptedIOException("the crowd was still coming");
        }
        return crowd;
    }

    private void connect() {
        if (!over) {
            bootstrap.connect();
        }
    }

    /** One connection. Owned by the loop. */
    private final class Attempt extends SimpleChannelInboundHandler<ByteBuf> {

        private boolean answered;

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            loop.schedule(() -> giveUp(ctx), ATTEMPT_S, TimeUnit.SECONDS);
        }

        private void giveUp(ChannelHandlerContext ctx) {
            if (!answered && ctx.channel().isOpen()) {
                ctx.pipeline().firstContext().close(); // Without a word of TLS.
            }
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            ctx.writeAndFlush(Unpooled.wrappedBuffer(Frames.connect(SESSION_TIMEOUT_MS)));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf answer) {
            if (!answered && !over) {
                answered = true;
                served.add(ctx.channel());
                unserved.countDown();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }

        @Override
        public void channelUnregistered(ChannelHandlerContext ctx) {
            if (!answered && !over) {
                loop.schedule(TlsConnectBurst.this::connect, PAUSE_S, TimeUnit.SECONDS);
            }
        }
    }

    /** How many have got no session. */
    public long unserved() {
        return unserved.getCount();
    }

    /** Ends their sessions. */
    @Override
    public void close() {
        over = true;
        served.writeAndFlush(Unpooled.wrappedBuffer(Frames.closeSession()));
        served.newCloseFuture().awaitUninterruptibly(ATTEMPT_S, TimeUnit.SECONDS);
        loop.shutdownGracefully(0, ATTEMPT_S, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
