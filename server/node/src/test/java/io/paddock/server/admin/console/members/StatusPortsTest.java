package io.paddock.server.admin.console.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ListenConfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These tests open no connection. This server has the ports 2181 and 2281. */
class StatusPortsTest {

    @ParameterizedTest(name = "from {0} bound to {1}, server on {2} with client address {3}: {4}")
    @CsvSource(delimiter = '|', textBlock = """
            203.0.113.1 | 0.0.0.0   | 203.0.113.2 |           | 203.0.113.2:2181 203.0.113.2:2281
            203.0.113.1 | 0.0.0.0   | 203.0.113.2 | 0.0.0.0   | 203.0.113.2:7 203.0.113.2:2281
            203.0.113.1 | 0.0.0.0   | 203.0.113.2 | 127.0.0.1 | 203.0.113.2:2281
            203.0.113.1 | 0.0.0.0   | 203.0.113.1 |           | ''
            203.0.113.1 | 0.0.0.0   | 203.0.113.1 | 0.0.0.0   | 203.0.113.1:7
            127.0.0.1   | 0.0.0.0   | 127.0.0.2   |           | ''
            127.0.0.1   | 127.0.0.1 | 127.0.0.2   |           | 127.0.0.2:2181 127.0.0.2:2281
            """)
    void aPortIsGuessedOnlyIfItCannotBelongToAnotherServer(
            String ownHost, String bound, String host, String client, String expected) throws SocketException {
        ListenConfig listen =
                new ListenConfig(new InetSocketAddress(bound, 2181), new InetSocketAddress(bound, 2281), -1, 0, false);
        Peer other = peer(2, host, client == null ? null : new Peer.ClientAddress(client, 7));
        Ensemble ensemble = Ensemble.majority(0, List.of(peer(1, ownHost, null), other));

        assertThat(new StatusPorts(listen)
                        .of(other, ensemble).stream()
                                .map(port -> port.address().getHostString() + ":"
                                        + port.address().getPort())
                                .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    private static Peer peer(int sid, String host, Peer.ClientAddress client) {
        return new Peer(sid, List.of(new Peer.Address(host, 2880 + sid, 3880 + sid)), true, client);
    }
}
