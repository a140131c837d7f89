package io.paddock.server.peerport.authentication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.login.JaasSection;
import io.paddock.server.auth.PeerSaslService;
import io.paddock.server.auth.SaslExchange;
import io.paddock.server.config.PeerSaslConfig;
import io.paddock.server.peerport.TestPeers;
import io.paddock.server.peerport.authentication.AuthPacket.Status;
import io.paddock.server.peerport.transport.Dialler;
import io.paddock.server.peerport.transport.Retransmission;
import io.paddock.server.peerport.transport.Sockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The connecting side of quorum authentication. The test plays the other server and decides where each read ends. */
@Timeout(60)
class OutgoingSaslHandlerTest {

    private final Sockets sockets = new Sockets(
            TestPeers.drivenLoop("outgoing SASL"), false, new Retransmission(20_000, 1_000), null, wire -> {});
    private final ExecutorService threads = Executors.newSingleThreadExecutor();
    private final BlockingQueue<AuthPacket> sent = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> outcome = new LinkedBlockingQueue<>();

    private final EmbeddedChannel channel = new EmbeddedChannel() {
        @Override
        protected void handleOutboundMessage(Object message) {
            sent.add(AuthPacket.tryRead((ByteBuf) message));
        }

        @Override
        protected void handleInboundMessage(Object message) {
            ByteBuf bytes = (ByteBuf) message;
            received.add(bytes.toString(UTF_8));
            bytes.release();
        }
    };

    private SaslExchange server;

    @BeforeEach
    void connect(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("jaas.conf"), """
                Quorum { org.apache.zookeeper.server.auth.DigestLoginModule required
                    user_peer="secret" username="peer" password="secret"; };
                """);
        System.setProperty(JaasSection.FILE_PROPERTY, file.toString());
        Configuration.setConfiguration(null);
        PeerSaslService sasl = PeerSaslService.open(
                new PeerSaslConfig(true, true, "Quorum", "Quorum", "zkquorum/localhost", false, false),
                60_000,
                List::of);
        server = sasl.accept();
        SaslStepRunner steps = new SaslStepRunner(sockets, threads);
        Dialler.Opened opened = new Dialler.Opened() {
            @Override
            public void ready() {
                outcome.add("ready");
            }

            @Override
            public void failed(String why) {
                outcome.add(why);
            }
        };
        sockets.execute(() -> channel.pipeline().addLast(new OutgoingSaslHandler(sasl, steps, "localhost", opened)));
    }

    @AfterEach
    void close() {
        threads.shutdown();
        sockets.close();
        System.clearProperty(JaasSection.FILE_PROPERTY);
        Configuration.setConfiguration(null);
    }

    /** TLS passes on each record separately, even after the handler has stopped reading. */
    @Test
    void aVoteThatDirectlyFollowsTheLastPacketReachesTheElection() throws Exception {
        String vote = "the first vote of the other server";
        deliver(response(Status.IN_PROGRESS));
        deliver(response(Status.SUCCESS), Unpooled.copiedBuffer(vote, UTF_8));

        assertThat(outcome.take()).isEqualTo("ready");
        assertThat(received.take()).isEqualTo(vote);
    }

    @Test
    void packetsMayArriveByteByByte() throws Exception {
        for (Status status : List.of(Status.IN_PROGRESS, Status.SUCCESS)) {
            for (byte next : ByteBufUtil.getBytes(response(status))) {
                deliver(Unpooled.buffer().writeByte(next));
            }
        }
        assertThat(outcome.take()).isEqualTo("ready");
    }

    @Test
    void successCountsOnlyAfterTheServerHasProvedThatItKnowsThePassword() throws Exception {
        deliver(response(Status.SUCCESS));
        assertThat(outcome.take()).contains("disagree on whether the exchange is complete");
    }

    @Test
    void aServerWithoutSaslIsRefused() throws Exception {
        sent.take();
        deliver(Unpooled.wrappedBuffer(new byte[40]));
        assertThat(outcome.take()).contains("expected a SASL packet");
        assertThat(received).isEmpty();
    }

    @Test
    void aBrokenConnectionFailsTheAttempt() throws Exception {
        sockets.execute(() -> channel.pipeline().fireExceptionCaught(new IOException("Connection reset")));
        assertThat(outcome.take()).endsWith("SASL authentication failed: Connection reset");
    }

    @Test
    void aShutdownFailsTheAttempt() throws Exception {
        ByteBuf challenge = response(Status.IN_PROGRESS);
        threads.shutdown();
        deliver(challenge);
        assertThat(outcome.take()).endsWith("this server is shutting down");
    }

    private ByteBuf response(Status status) throws Exception {
        return new AuthPacket(status, server.answer(sent.take().token())).toBytes();
    }

    /** Uses one task of the loop, so no step can finish between the reads. */
    private void deliver(Object... reads) {
        sockets.execute(() -> channel.writeInbound(reads));
    }
}
