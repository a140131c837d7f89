package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.Sasl;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The limits on requests per second. The session timeout is 5 s. */
class RequestRatesTest {
    private static final Exists READ = new Exists(Path.ROOT, false);
    private static final long SECOND = 1_000_000_000;

    @RegisterExtension
    final ClientPortBench port = new ClientPortBench(new ConnectionLimits(0, 0));

    @Test
    void theConnectionsOfAnAddressShareItsRateAndLoseNoRequest() {
        limitAddresses(100);
        EmbeddedChannel one = port.connected();
        EmbeddedChannel two = port.connected();
        EmbeddedChannel other = port.connected("10.0.0.2");
        send(one, READ, 300);
        assertThat(ClientPortBench.xids(one)).as("the burst").hasSize(100);
        assertThat(one.config().isAutoRead()).isFalse();
        send(two, READ, 200);
        send(other, READ, 100);
        assertThat(ClientPortBench.xids(other)).hasSize(100);

        port.pass(1_000);
        assertThat(ClientPortBench.xids(one)).hasSize(50);
        assertThat(ClientPortBench.xids(two)).hasSize(50);

        port.pass(3_000);
        assertThat(ClientPortBench.xids(one))
                .isEqualTo(IntStream.rangeClosed(151, 300).boxed().toList());
        assertThat(one.config().isAutoRead()).isTrue();
    }

    @Test
    void everyConnectionGetsResponsesWellWithinItsSessionTimeout() {
        limitAddresses(1);
        List<EmbeddedChannel> clients =
                Stream.<EmbeddedChannel>generate(port::connected).limit(20).toList();
        clients.forEach(client -> send(client, READ, 10));
        for (int round = 0; round < 3; round++) {
            port.pass(5_000 / 8);
            assertThat(clients)
                    .allSatisfy(
                            client -> assertThat(ClientPortBench.xids(client)).hasSizeBetween(1, 2));
        }
    }

    @Test
    void delayedAuthenticationKeepsTheSessionAlive() {
        limitAddresses(1);
        send(port.connected(), new Sasl(new byte[1]), 20);
        port.pass(5_000);
        assertThat(port.shard.connections())
                .singleElement()
                .satisfies(connection ->
                        assertThat(port.nowMs - connection.lastActiveMs()).isLessThanOrEqualTo(5_000 / 8));
    }

    @Test
    void pingsDoNotCount() {
        limitAddresses(1);
        EmbeddedChannel client = port.connected();
        send(client, new Ping(), 5);
        send(client, READ, 1);
        assertThat(ClientPortBench.xids(client)).hasSize(6);
    }

    @Test
    void aDelayedClientThatLeavesStillClosesItsSession() {
        limitAddresses(1);
        EmbeddedChannel client = port.connected();
        send(client, new Delete(Path.of("/missing"), -1), 5);
        send(client, new CloseSession(), 1);
        var _ = client.close();
        port.settle();
        assertThat(port.tree.sessions()).isEmpty();
    }

    @Test
    void anIdentityHasOneRateFromAllAddressesAndIsForgottenWhenIdle() {
        RequestRates rates = new RequestRates(0, 2, () -> port.nowMs * 1_000_000);
        AuthId user = new AuthId("sasl", "app");
        assertThat(IntStream.range(0, 4)
                        .mapToLong(i -> rates.reserve(List.of(new AuthId("ip", "10.0.0." + i), user), 5 * SECOND)))
                .containsExactly(0L, 0L, SECOND / 2, SECOND);
        assertThat(rates.reserve(List.of(new AuthId("sasl", "other")), SECOND)).isZero();

        port.nowMs += 2_000;
        assertThat(rates.reserve(List.of(new AuthId("ip", "10.0.0.1")), SECOND)).isZero();
        assertThat(rates.size()).isZero();
    }

    private void limitAddresses(int perSecond) {
        RequestRates rates = new RequestRates(perSecond, 0, () -> port.nowMs * 1_000_000);
        port.options = PortOptions.withLimits(port.options, port.memory, () -> Integer.MAX_VALUE, rates);
    }

    private static void send(EmbeddedChannel channel, ClientRequest request, int count) {
        ByteBuf frames = Unpooled.buffer();
        for (int xid = 1; xid <= count; xid++) {
            byte[] frame = ClientPortBench.request(xid, request);
            frames.writeInt(frame.length).writeBytes(frame);
        }
        channel.writeInbound(frames);
    }
}
