package io.paddock.server.peerport.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.paddock.server.peerport.TestPeers;
import io.paddock.server.peerport.names.Endpoint;
import io.paddock.server.peerport.names.MemberNames;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiallerTest {

    @Test
    void aDialWithoutAFreeDescriptorFailsOnTheLoop() {
        Sockets sockets = new Sockets(
                TestPeers.drivenLoop("dialler"), false, new Retransmission(20_000, 1_000), null, wire -> {});
        ChannelFactory<Channel> noSockets = () -> {
            throw new ChannelException(new IOException("Too many open files"));
        };
        Bootstrap bootstrap = new Bootstrap()
                .group(sockets.loop())
                .channelFactory(noSockets)
                .handler(new ChannelInboundHandlerAdapter());
        Dialler dialler = new Dialler(
                sockets, bootstrap, new MemberNames(sockets.loop(), Runnable::run, InetAddress::getAllByName));
        CompletableFuture<String> outcome = new CompletableFuture<>();
        try {
            sockets.execute(() ->
                    dialler.dial(List.of(new Endpoint("127.0.0.1", 0)), 60_000, Dialler.AT_ONCE, new Dialler.Outcome() {
                        @Override
                        public void connected(Channel channel) {
                            outcome.complete("connected");
                        }

                        @Override
                        public void failed(String why) {
                            outcome.complete(sockets.loop().inEventLoop() ? why : "on another thread");
                        }
                    }));

            assertThat(outcome).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("Too many open files");
        } finally {
            sockets.close();
        }
    }
}
