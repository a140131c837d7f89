package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.RequestHeader;
import io.paddock.server.flow.BusyConnections;
import io.paddock.server.replica.Submission;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A client that sends a large burst must share its event loop. These tests pass bytes directly to the pipeline, because
 * {@code writeInbound} would also run the next loop iterations.
 */
class ReadQuotaTest {

    // The limits of decision 0032.
    private static final int FRAMES_MAX = 256;
    private static final int REQUESTS_MIN = 16;
    private static final int READ_BYTES_MIN = 2 << 10;
    private static final int READ_BYTES_MAX = 64 << 10;

    private static final int REQUESTS = 3 * FRAMES_MAX + 1;

    private static final int OUTSTANDING_MAX = 1_000;

    @RegisterExtension
    final ClientPortBench port = new ClientPortBench();

    private final EmbeddedChannel channel = port.connected();

    @Test
    void theFrameQuotaAppliesAcrossSocketReads() {
        for (int xid = 1; xid <= REQUESTS; xid++) {
            channel.pipeline().fireChannelRead(reads(xid, xid));
        }
        assertThat(port.shard.flow().outstanding()).isEqualTo(FRAMES_MAX);
        assertThat(channel.config().isAutoRead()).isTrue();
        assertAllAreAnswered(REQUESTS);
    }

    @Test
    void bytesFarBeyondTheQuotaStayInTheSocket() {
        int requests = READ_BYTES_MAX / RequestHeader.BYTES;
        channel.pipeline().fireChannelRead(reads(1, requests));
        assertThat(port.shard.flow().outstanding()).isEqualTo(FRAMES_MAX);
        assertThat(channel.config().isAutoRead()).isFalse();
        assertAllAreAnswered(requests);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @ParameterizedTest(name = "has stalled: {0}")
    @ValueSource(booleans = {false, true})
    void aClientThatDisconnectsWithUnprocessedFramesStillClosesItsSession(boolean stalled) {
        int writes = 2 * OUTSTANDING_MAX;
        channel.pipeline()
                .fireChannelRead(frames(new Delete(Path.ROOT, -1), 1, writes)
                        .writeInt(RequestHeader.BYTES)
                        .writeInt(writes + 1)
                        .writeInt(OpCode.CLOSE_SESSION.code()));
        if (stalled) {
            channel.flushInbound();
        }
        channel.unsafe().close(channel.voidPromise());
        channel.runPendingTasks();
        assertThat(port.submitted)
                .extracting(
                        submission -> ((Submission.Write) submission).request().type())
                .hasSize(writes + 1)
                .endsWith(OpCode.CLOSE_SESSION);
        assertThat(port.loop.wakeFilter())
                .as("writes at the throttle would wait for the answers to these")
                .isNotNull();
    }

    @Test
    void aClientUnderBackpressureIsNotReadUntilItGetsResponses() {
        int requests = 3 * OUTSTANDING_MAX;
        channel.writeInbound(frames(new Delete(Path.of("/none"), -1), 1, requests));
        assertThat(port.shard.flow().outstanding()).isBetween(OUTSTANDING_MAX, OUTSTANDING_MAX + FRAMES_MAX);
        assertThat(channel.config().isAutoRead()).isFalse();
        while (!port.submitted.isEmpty()) {
            settleOn(channel);
        }
        assertAllAreAnswered(requests);
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(port.shard.flow().readBytes()).isEqualTo(READ_BYTES_MAX);
    }

    @Test
    void requestsAfterTheConnectRequestAreProcessedOnceTheSessionIsOpen() {
        EmbeddedChannel eager = port.channel();
        eager.writeInbound(ClientPortBench.frame(ClientPortBench.knock()).writeBytes(reads(1, REQUESTS)));
        settleOn(eager);
        assertThat(ClientPortBench.xids(eager)).hasSize(1 + REQUESTS).isSorted();
    }

    @Test
    void manyBusyConnectionsReduceTheQuotaAndTheReadAhead() {
        crowdTheLoop();
        channel.pipeline().fireChannelRead(reads(1, REQUESTS));
        assertThat(port.shard.flow().outstanding()).isEqualTo(REQUESTS_MIN);
        assertThat(channel.config().isAutoRead()).isFalse();
        assertThat(bytesOfARead()).isEqualTo(READ_BYTES_MIN);
        assertAllAreAnswered(REQUESTS);
    }

    @Test
    void largeRequestsUseMoreOfTheQuotaAndAreReadWhole() {
        crowdTheLoop();
        ByteBuf frames = frames(new GetData(Path.of("/" + "n".repeat(3 << 10)), false), 1, 10);
        int frameBytes = frames.getInt(0);
        channel.pipeline().fireChannelRead(Unpooled.copyInt(frames.readInt()));
        assertThat(bytesOfARead()).isEqualTo(frameBytes);
        channel.pipeline().fireChannelRead(frames);
        assertThat(port.shard.flow().outstanding()).isEqualTo(REQUESTS_MIN / 4);
        assertAllAreAnswered(10);
    }

    /** Written to from outside, such a channel would run its tasks in the middle of the shard's flush, as no real loop does. */
    private void settleOn(EmbeddedChannel loop) {
        loop.eventLoop().execute(port::settle);
        loop.flushInbound();
    }

    private void crowdTheLoop() {
        BusyConnections.add(port.shard.flow(), 20_000);
    }

    /** Behind one that has filled its buffer, when Netty wants more. */
    private int bytesOfARead() {
        RecvByteBufAllocator sizes = channel.config().getRecvByteBufAllocator();
        var reads = (RecvByteBufAllocator.ExtendedHandle) sizes.newHandle();
        reads.attemptedBytesRead(reads.guess());
        reads.lastBytesRead(reads.guess());
        ByteBuf buffer = reads.allocate(channel.alloc());
        int bytes = buffer.writableBytes();
        buffer.release();
        return bytes;
    }

    private void assertAllAreAnswered(int requests) {
        channel.flushInbound();
        assertThat(ClientPortBench.xids(channel))
                .isEqualTo(IntStream.rangeClosed(1, requests).boxed().toList());
    }

    private static ByteBuf reads(int firstXid, int lastXid) {
        return frames(new GetData(Path.of("/none"), false), firstXid, lastXid);
    }

    private static ByteBuf frames(ClientRequest body, int firstXid, int lastXid) {
        ByteBuf stream = Unpooled.buffer();
        for (int xid = firstXid; xid <= lastXid; xid++) {
            byte[] request = ClientPortBench.request(xid, body);
            stream.writeInt(request.length).writeBytes(request);
        }
        return stream;
    }
}
