package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.Path;
import io.paddock.common.protocol.SetData;
import io.paddock.server.flow.ByteSemaphore;
import io.paddock.server.flow.TrafficMemory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory that all connections share for their requests. One long request fills it. */
class RequestMemoryTest {
    private final TrafficMemory traffic =
            new TrafficMemory(new ByteSemaphore(1), new ByteSemaphore(1), new ByteSemaphore(1), 64 << 10);

    @RegisterExtension
    final ClientPortBench port = new ClientPortBench(new ConnectionLimits(0, 0), traffic);

    @ParameterizedTest(name = "{1} bytes of a frame of {0}")
    @CsvSource({"100000, 4000", "20000, 20000"})
    void aFrameAfterTheOneThatClosesItsConnectionReservesNothing(int frameBytes, int sentBytes) {
        port.options = PortOptions.unlimited(1 << 20, ClientPortBench.SESSIONLESS_MS, -1, 1, true);
        port.connected()
                .writeInbound(ClientPortBench.frame(
                        ClientPortBench.request(1, new SetData(Path.ROOT, new byte[20_000], -1))));
        port.clientStateBytesMax = 1;

        EmbeddedChannel refused = port.channel("10.0.0.1");
        ByteBuf frames = ClientPortBench.frame(ClientPortBench.knock());
        refused.writeInbound(frames.writeInt(frameBytes).writeZero(sentBytes));
        port.settle();

        assertThat(refused.isOpen()).isFalse();
        assertThat(traffic.frames().usedBytes()).isZero();
        assertThat(traffic.requests().usedBytes()).isZero();
    }
}
