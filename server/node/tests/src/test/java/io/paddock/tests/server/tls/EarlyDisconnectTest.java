package io.paddock.tests.server.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.tls.LiveTls;
import io.paddock.testsupport.TestAuthority;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * With TLS 1.3, a client may send data and disconnect before its certificate is verified. A server does so when it asks
 * its peer to connect back.
 */
class EarlyDisconnectTest {

    @TempDir
    Path directory;

    private final CompletableFuture<Void> hungUp = new CompletableFuture<>();
    private final CompletableFuture<String> heard = new CompletableFuture<>();

    @ParameterizedTest
    @CsvSource({
        "true,false,knock closed",
        "false,false,knock closed",
        "true,true,knock half closed",
        "false,true,knock half closed"
    })
    void dataSentBeforeADisconnectIsDeliveredFirst(boolean preferEpoll, boolean halfClosure, String expected)
            throws Exception {
        TlsSettings settings = settings();
        LiveTls tls = LiveTls.forServers(settings, (certificate, host) -> hungUp.join());
        boolean epoll = preferEpoll && Epoll.isAvailable();
        EventLoopGroup loop =
                new MultiThreadIoEventLoopGroup(1, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        try {
            Channel port = new ServerBootstrap()
                    .group(loop)
                    .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                    .childOption(ChannelOption.ALLOW_HALF_CLOSURE, halfClosure)
                    .childHandler(new ChannelInitializer<SocketChannel>() {
                        @Override
                        protected void initChannel(SocketChannel channel) {
                            channel.pipeline()
                                    .addLast(new Wire(), tls.serverHandler(channel.remoteAddress()), new Protocol());
                        }
                    })
                    .bind("127.0.0.1", 0)
                    .sync()
                    .channel();
            try (SSLSocket socket = connect(settings, (InetSocketAddress) port.localAddress())) {
                // A closed socket answers the server's session ticket with a reset, which ends a half-closed
                // connection.
                Closeable end = halfClosure ? socket::shutdownOutput : socket;
                try (end) {
                    socket.getOutputStream().write("knock".getBytes(US_ASCII));
                }
                assertThat(heard.get(60, TimeUnit.SECONDS)).isEqualTo(expected);
            }
        } finally {
            loop.shutdownGracefully(0, 10, TimeUnit.SECONDS).sync();
        }
    }

    private TlsSettings settings() throws Exception {
        TestAuthority authority = TestAuthority.in(directory);
        Map<String, String> keys = Map.of(
                "ssl.quorum.keyStore.location",
                        authority
                                .keyStore("own.pem", TestAuthority.localhost("CN=own"))
                                .toString(),
                "ssl.quorum.trustStore.location",
                        authority.trustStore("trusted.pem").toString());
        return TlsSettings.read("ssl.quorum.", keys::get, true);
    }

    private static SSLSocket connect(TlsSettings settings, InetSocketAddress at) throws Exception {
        SSLSocket socket = (SSLSocket)
                TlsContext.load(settings).sslContext().getSocketFactory().createSocket(at.getAddress(), at.getPort());
        socket.setEnabledProtocols(new String[] {"TLSv1.3"});
        return socket;
    }

    /** Observes the socket's end of input, regardless of how the TLS handler treats it. */
    private final class Wire extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            ctx.fireUserEventTriggered(event);
            if (event instanceof ChannelInputShutdownEvent && ctx.channel().isOpen()) {
                hungUp.complete(null);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            ctx.fireChannelInactive();
            hungUp.complete(null);
        }
    }

    private final class Protocol extends ChannelInboundHandlerAdapter {
        private final StringBuilder text = new StringBuilder();

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            text.append(bytes.toString(US_ASCII));
            bytes.release();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof ChannelInputShutdownEvent && ctx.channel().isOpen()) {
                heard.complete(text + " half closed");
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            heard.complete(text + " closed");
        }
    }
}
