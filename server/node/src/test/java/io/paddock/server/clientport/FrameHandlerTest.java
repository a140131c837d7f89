package io.paddock.server.clientport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.SetData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stream of one client, cut into frames: client protocol, sections 1.3, 1.4 and 2.1. */
class FrameHandlerTest {

    @RegisterExtension
    final ClientPortBench port = new ClientPortBench();

    @Test
    void framesAreTakenHoweverTheStreamIsCut() {
        Random random = new Random(11);
        for (int round = 0; round < 50; round++) {
            EmbeddedChannel channel = port.connected();
            ByteBuf stream = Unpooled.buffer();
            List<Integer> wanted = new ArrayList<>();
            for (int i = 1; i <= 20; i++) {
                byte[] path = new byte[random.nextInt(300)];
                stream.writeBytes(ClientPortBench.frame(ClientPortBench.request(
                        i, new GetData(Path.of("/" + new String(path, US_ASCII)), false))));
                wanted.add(i);
            }
            while (stream.isReadable()) {
                channel.writeInbound(
                        stream.readRetainedSlice(Math.min(stream.readableBytes(), 1 + random.nextInt(700))));
            }
            stream.release();
            assertThat(ClientPortBench.xids(channel)).isEqualTo(wanted);
            channel.close();
        }
    }

    @Test
    void aStreamThatComesByteByByteIsTheSame() {
        EmbeddedChannel channel = port.channel();
        ByteBuf knock = ClientPortBench.frame(ClientPortBench.knock());
        while (knock.isReadable()) {
            channel.writeInbound(knock.readRetainedSlice(1));
        }
        knock.release();
        port.settle();
        assertThat(ClientPortBench.all(channel).readableBytes()).isEqualTo(4 + 37);
    }

    @Test
    void aFrameOfTheGreatestLengthIsTakenAndALongerOneEndsTheConnection() {
        EmbeddedChannel channel = port.connected();
        byte[] longest = new byte[ClientPortBench.FRAME_BYTES_MAX];
        byte[] read = ClientPortBench.request(7, new GetData(Path.ROOT, false));
        System.arraycopy(read, 0, longest, 0, read.length);
        channel.writeInbound(ClientPortBench.frame(longest));
        assertThat(ClientPortBench.xids(channel)).containsExactly(7);
        channel.writeInbound(Unpooled.buffer().writeInt(ClientPortBench.FRAME_BYTES_MAX + 1));
        assertThat(channel.isOpen()).isFalse();
        assertThat(ClientPortBench.text(channel)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, Integer.MIN_VALUE, Integer.MAX_VALUE, ClientPortBench.FRAME_BYTES_MAX + 1})
    void anAnnouncedLengthOutsideTheLimitsEndsTheConnectionAtOnce(int length) {
        EmbeddedChannel fresh = port.channel();
        fresh.writeInbound(Unpooled.buffer().writeInt(length));
        assertThat(fresh.isOpen()).isFalse();
        EmbeddedChannel channel = port.connected();
        channel.writeInbound(Unpooled.buffer().writeInt(length).writeZero(100));
        assertThat(channel.isOpen()).isFalse();
    }

    private void holdAtMost(int bytes) {
        ClientPortOptions base = PortOptions.unlimited(1 << 20, ClientPortBench.SESSIONLESS_MS, -1, 1, true);
        port.options = PortOptions.withLimits(base, port.memory, () -> bytes, PortOptions.ANY_RATE);
    }

    @Test
    void aRequestThatTheMemoryCannotHoldFailsInItsPlaceHoweverTheStreamIsCut() {
        holdAtMost(70_000);
        Random random = new Random(12);
        for (int round = 0; round < 20; round++) {
            EmbeddedChannel channel = port.connected();
            ByteBuf stream = Unpooled.buffer();
            List<String> wanted = new ArrayList<>();
            for (int xid = 1; xid <= 20; xid++) {
                int length = List.of(100, 70_000, 70_001, 200_000).get(random.nextInt(4));
                ClientRequest request =
                        random.nextBoolean() ? new GetData(Path.ROOT, false) : new SetData(Path.ROOT, null, -1);
                stream.writeBytes(ClientPortBench.frame(Arrays.copyOf(ClientPortBench.request(xid, request), length)));
                wanted.add(xid + ":" + (length > 70_000 ? ErrorCode.MARSHALLING_ERROR.code() : 0));
            }
            while (stream.isReadable()) {
                int length = 1 + random.nextInt(random.nextBoolean() ? 11 : 100_000);
                channel.writeInbound(stream.readBytes(Math.min(stream.readableBytes(), length)));
                port.settle();
            }

            ByteBuf responses = ClientPortBench.all(channel);
            List<String> got = new ArrayList<>();
            while (responses.isReadable()) {
                ByteBuf response = responses.readSlice(responses.readInt());
                got.add(response.getInt(0) + ":" + response.getInt(12));
            }
            assertThat(got).isEqualTo(wanted);
            channel.close();
        }
    }

    @Test
    void aConnectRequestOrSetWatchesThatTheMemoryCannotHoldEndsTheConnection() {
        holdAtMost(70_000);
        EmbeddedChannel fresh = port.channel();
        fresh.writeInbound(ClientPortBench.frame(Arrays.copyOf(ClientPortBench.knock(), 70_001)));
        EmbeddedChannel restoring = port.connected();
        restoring.writeInbound(Unpooled.buffer().writeInt(70_001).writeInt(-8));
        assertThat(restoring.isOpen()).as("before the type has arrived").isTrue();
        restoring.writeInbound(Unpooled.buffer().writeInt(OpCode.SET_WATCHES.code()));

        assertThat(fresh.isOpen()).isFalse();
        assertThat(restoring.isOpen()).isFalse();
    }

    @Test
    void aFrameWithoutAHeaderOrAConnectRequestEndsTheConnection() {
        EmbeddedChannel channel = port.connected();
        channel.writeInbound(ClientPortBench.frame(new byte[7]));
        assertThat(channel.isOpen()).isFalse();
        EmbeddedChannel fresh = port.channel();
        fresh.writeInbound(ClientPortBench.frame(new byte[0]));
        assertThat(fresh.isOpen()).isFalse();
    }

    @Test
    void nothingBehindABadFrameIsLookedAt() {
        EmbeddedChannel channel = port.connected();
        channel.writeInbound(Unpooled.wrappedBuffer(
                ClientPortBench.frame(new byte[3]), ClientPortBench.frame(ClientPortBench.request(1, new Ping()))));
        assertThat(ClientPortBench.xids(channel)).isEmpty();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void repliesOfABurstLeaveTogetherAndInOrder() {
        EmbeddedChannel channel = port.connected();
        channel.writeInbound(Unpooled.wrappedBuffer(
                ClientPortBench.frame(ClientPortBench.request(1, new GetData(Path.ROOT, false))),
                ClientPortBench.frame(ClientPortBench.request(2, new GetData(Path.of("/missing"), false))),
                ClientPortBench.frame(ClientPortBench.request(3, new Ping()))));
        assertThat(channel.outboundMessages()).hasSize(1);
        assertThat(ClientPortBench.xids(channel)).containsExactly(1, 2, -2);
    }

    @Test
    void noTimerKeepsAConnectionThatHasEnded() {
        EmbeddedChannel channel = port.connected();
        assertThat(channel.runScheduledPendingTasks()).isPositive();

        channel.unsafe().close(channel.voidPromise()); // Its own close() would cancel all timers.
        channel.runPendingTasks();

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(-1);
    }

    @Test
    void aClientThatAsksBeforeItHasItsSessionIsNotReadOnUntilThen() {
        EmbeddedChannel channel = port.channel();
        channel.writeInbound(ClientPortBench.frame(ClientPortBench.knock()));
        assertThat(channel.config().isAutoRead()).isTrue();

        channel.writeInbound(ClientPortBench.frame(ClientPortBench.request(1, new GetData(Path.ROOT, false))));
        assertThat(channel.config().isAutoRead()).isFalse();

        port.settle();
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void aServerThatDoesNotServeMayBeToldToBeginNoHandshake() {
        port.stopServing();
        assertThat(port.channel("127.0.0.1", new ClientTls(null, false, null, true))
                        .isOpen())
                .isFalse();
        assertThat(port.channel().isOpen()).as("without TLS").isTrue();
    }
}
