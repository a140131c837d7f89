package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.server.session.connection.ClientLink;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A flood of sockets when no connection limit is set. */
class SocketMemoryTest {

    @RegisterExtension
    final ClientPortBench port = new ClientPortBench(new ConnectionLimits(0, 0));

    @Test
    void silentSocketsGiveWayToCommandsAndClients() {
        port.clientStateBytesMax = 100L * ClientLink.PLAIN_HEAP_BYTES;
        EmbeddedChannel client = port.connected();
        EmbeddedChannel oldest = port.channel();
        for (int i = 0; i < 300; i++) {
            port.channel();
        }

        assertThat(port.memory.usedBytes()).isLessThanOrEqualTo(port.clientStateBytesMax);
        assertThat(oldest.isOpen()).isFalse();
        assertThat(client.isOpen()).isTrue();
        assertThat(ruok()).isEqualTo("imok");
        assertThat(port.connected().isOpen()).isTrue();
    }

    @Test
    void aFloodOfSessionsLeavesSpaceForCommandsAndOtherAddresses() {
        port.clientStateBytesMax = 100L * ClientLink.PLAIN_HEAP_BYTES;
        int admitted = 0;
        while (admitted < 200 && connect("10.0.0.1").isOpen()) {
            admitted++;
        }

        assertThat(admitted).isBetween(80, 85);
        assertThat(ruok()).isEqualTo("imok");
        assertThat(connect("10.0.0.2").isOpen()).isTrue();
    }

    @Test
    void aFewLoopbackClientsGetInWhenAllOthersAreRefusedAndAreNotClosed() {
        for (int i = 0; i < 100; i++) {
            connect("10.0.0." + i);
        }
        port.clientStateBytesMax = 100L * ClientLink.PLAIN_HEAP_BYTES;
        assertThat(connect("10.0.1.1").isOpen()).isFalse();

        List<EmbeddedChannel> local =
                Stream.generate(() -> connect("127.0.0.1")).limit(5).toList();
        port.clientStateBytesMax /= 2;
        port.shard.reportHeartbeats();
        assertThat(port.shard.connections()).hasSizeLessThan(100);
        assertThat(local).map(EmbeddedChannel::isOpen).containsExactly(true, true, true, true, false);

        var _ = local.get(0).close();
        assertThat(connect("::1").isOpen()).isTrue();
    }

    @Test
    void theRequestThatHasStalledLongestLosesItsConnection() {
        int bufferBytes = ClientPortBench.INPUT_BYTES_MAX / 4;
        List<EmbeddedChannel> senders = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            EmbeddedChannel sender = port.connected();
            sender.writeInbound(Unpooled.buffer(bufferBytes).writeInt(1000).writeZero(500));
            senders.add(sender);
            senders.get(0).writeInbound(Unpooled.buffer().writeZero(1));
        }
        assertThat(senders).map(EmbeddedChannel::isOpen).containsExactly(true, false, true, true, true);
    }

    @Test
    void aRequestThatTheServerDelaysOutlastsThoseThatHaveStalled() {
        EmbeddedChannel delayed = port.connected();
        delayed.writeInbound(Unpooled.buffer().writeInt(1000).writeZero(500));
        port.shard.connections().iterator().next().credit().setSuspended(true);
        List<EmbeddedChannel> stalled = List.of(port.connected(), port.connected());
        for (EmbeddedChannel each : stalled) {
            each.writeInbound(Unpooled.buffer(ClientPortBench.INPUT_BYTES_MAX / 2)
                    .writeInt(1000)
                    .writeZero(500));
        }
        assertThat(delayed.isOpen()).isTrue();
        assertThat(stalled).map(EmbeddedChannel::isOpen).containsExactly(false, true);
    }

    private EmbeddedChannel connect(String address) {
        EmbeddedChannel channel = port.channel(address);
        channel.writeInbound(ClientPortBench.frame(ClientPortBench.knock()));
        port.settle();
        return channel;
    }

    private String ruok() {
        EmbeddedChannel command = port.channel();
        command.writeInbound(ClientPortBench.ascii("ruok"));
        command.runPendingTasks();
        return ClientPortBench.text(command);
    }
}
