package io.paddock.tests.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandler;
import io.paddock.common.tls.TlsContext;
import io.paddock.common.tls.TlsProblem;
import io.paddock.common.tls.TlsSettings;
import io.paddock.server.tls.LiveTls;
import io.paddock.server.tls.NativeEngines;
import io.paddock.testsupport.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer that keeps resuming its TLS session has its certificate checked again within 5 minutes. Each check is one OCSP request. */
class ResumptionTest {

    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    @TempDir
    private Path folder;

    private OcspResponder responder;
    private final Map<String, String> keys = new HashMap<>();
    private Duration now = Duration.ZERO;

    @BeforeEach
    void makeStores() throws Exception {
        TestAuthority authority = TestAuthority.in(folder);
        responder = new OcspResponder(authority.bundle());
        Path own = authority.keyStore("own.pem", responder.namedIn(TestAuthority.localhost("CN=app")));
        keys.put("keyStore.location", own.toString());
        keys.put("trustStore.location", authority.trustStore("trusted.pem").toString());
    }

    @AfterEach
    void closeResponder() throws IOException {
        responder.close();
    }

    /** Its clock never advances, so it resumes for as long as the other side lets it. */
    private TlsContext resuming(String protocol) throws TlsProblem {
        keys.put("enabledProtocols", protocol);
        keys.put("ocsp", "false");
        return TlsContext.loadWithClock(TlsSettings.read("", keys::get, false), () -> 0);
    }

    private TlsContext checking() throws TlsProblem {
        keys.put("ocsp", "true");
        return TlsContext.loadWithClock(TlsSettings.read("", keys::get, false), () -> now.toNanos());
    }

    private Supplier<SSLEngine> checkingServer(String provider) throws IOException {
        TlsContext context = checking();
        if (provider.equals("JDK")) {
            return () -> context.serverEngine(CLIENT);
        }
        assumeTrue(OpenSsl.isAvailable(), "this machine cannot load the native library");
        NativeEngines engines = NativeEngines.like(context);
        return () -> engines.serverEngine(CLIENT);
    }

    @ParameterizedTest
    @CsvSource({"JDK, TLSv1.3", "JDK, TLSv1.2", "OPENSSL, TLSv1.3", "OPENSSL, TLSv1.2"})
    void aServerChecksAResumingClientAgain(String provider, String protocol) throws IOException {
        TlsContext client = resuming(protocol);
        assertCheckedEveryFourMinutes(client, checkingServer(provider));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void aClientChecksAResumingServerAgain(String protocol) throws IOException {
        TlsContext server = resuming(protocol);
        assertCheckedEveryFourMinutes(checking(), () -> server.serverEngine(CLIENT));
    }

    private void assertCheckedEveryFourMinutes(TlsContext client, Supplier<SSLEngine> server) {
        for (int minute = 0; minute < 10; minute++) {
            now = Duration.ofMinutes(minute);
            connect(client, server.get());
            assertThat(responder.answers()).as("checks until minute %d", minute).isEqualTo(1 + minute / 4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"JDK", "OPENSSL"})
    void aConnectionThatOutlastsTheLimitYieldsNoUsableTicket(String provider) throws IOException {
        TlsContext client = resuming("TLSv1.3");
        Supplier<SSLEngine> server = checkingServer(provider);
        connect(client, server.get());
        SSLEngine acceptedBefore = server.get();
        now = Duration.ofMinutes(5);
        SSLEngine acceptedAfter = server.get();

        connect(client, acceptedBefore);
        assertThat(responder.answers()).isEqualTo(1);
        connect(client, acceptedAfter);
        assertThat(responder.answers()).isEqualTo(2);
    }

    /** Creates a context with Java's defaults, as an operator's class would. */
    public static final class OwnContext implements Supplier<SSLContext> {
        private static TlsContext.Managers managers;

        @Override
        public SSLContext get() {
            try {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(managers.keys().getKeyManagers(), new TrustManager[] {managers.trust()}, null);
                return context;
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void aSuppliedContextResumesNoSession(String protocol) throws Exception {
        TlsContext client = resuming(protocol);
        OwnContext.managers = checking().managers();
        keys.put("context.supplier.class", OwnContext.class.getName());
        LiveTls tls = LiveTls.forClients(TlsSettings.read("", keys::get, false));
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            InetSocketAddress at = (InetSocketAddress) new ServerBootstrap()
                    .group(loop)
                    .channel(NioServerSocketChannel.class)
                    .childHandler(new ChannelInitializer<SocketChannel>() {
                        @Override
                        protected void initChannel(SocketChannel channel) {
                            channel.pipeline().addLast(tls.serverHandler(channel.remoteAddress()));
                            var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[1]));
                        }
                    })
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel()
                    .localAddress();
            for (int connections = 1; connections <= 3; connections++) {
                try (Socket socket =
                        client.sslContext().getSocketFactory().createSocket(at.getAddress(), at.getPort())) {
                    socket.setSoTimeout(30_000);
                    assertThat(socket.getInputStream().read()).isZero();
                }
                assertThat(responder.answers()).isEqualTo(connections);
            }
        } finally {
            loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }

    /** Runs a handshake in memory. The server then sends a byte, because BoringSSL sends its tickets with the first data. */
    private static void connect(TlsContext client, SSLEngine server) {
        EmbeddedChannel dials = new EmbeddedChannel(new SslHandler(client.clientEngine("localhost", 1)));
        EmbeddedChannel accepts = new EmbeddedChannel(new SslHandler(server));
        Handshake.exchange(dials, accepts);
        accepts.writeOutbound(Unpooled.wrappedBuffer(new byte[1]));
        Handshake.exchange(dials, accepts);
        assertThat(dials.inboundMessages()).hasSize(1);
        dials.finishAndReleaseAll();
        accepts.finishAndReleaseAll();
    }
}
