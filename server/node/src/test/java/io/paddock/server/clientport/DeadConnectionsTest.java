package io.paddock.server.clientport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.common.protocol.Ping;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new connection at the limit of its address, which is 2. The session timeout is 5 s. */
class DeadConnectionsTest {

    @RegisterExtension
    final ClientPortBench port = new ClientPortBench();

    @ParameterizedTest
    @CsvSource({"3300, false", "3400, true"})
    void aNewConnectionReplacesOneThatHasMissedTwoPings(int silentMs, boolean replaced) {
        EmbeddedChannel live = port.connected();
        EmbeddedChannel silent = port.connected();
        port.pass(silentMs);
        ping(live);

        assertThat(arrive().isOpen()).isEqualTo(replaced);
        assertThat(silent.isOpen()).isEqualTo(!replaced);
        assertThat(live.isOpen()).isTrue();
        assertThat(port.tree.sessions()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"4900, false", "5100, true"})
    void aNewConnectionReplacesOneSocketThatHasSentNoRequest(int silentMs, boolean replaced) {
        EmbeddedChannel older = port.channel();
        EmbeddedChannel newer = port.channel();
        port.pass(silentMs);

        assertThat(arrive().isOpen()).isEqualTo(replaced);
        assertThat(older.isOpen()).isEqualTo(!replaced);
        assertThat(newer.isOpen()).isTrue();
    }

    @Test
    void pingsThatWaitedInTheirSocketsKeepTheirConnections() {
        EmbeddedChannel one = port.connected();
        EmbeddedChannel two = port.connected();
        port.pass(4_000);
        EmbeddedChannel third = port.channel();
        ping(one);
        ping(two);
        port.pass(5);

        assertThat(third.isOpen()).isFalse();
        assertThat(one.isOpen()).isTrue();
        assertThat(two.isOpen()).isTrue();
    }

    private EmbeddedChannel arrive() {
        EmbeddedChannel channel = port.channel();
        port.pass(5);
        return channel;
    }

    private static void ping(EmbeddedChannel channel) {
        channel.writeInbound(ClientPortBench.frame(ClientPortBench.request(-2, new Ping())));
    }
}
