package io.paddock.testsupport.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.wire.WireOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HighLatencyNetworkTest {

    private static final int TIMEOUT_MS = 30_000;

    @ParameterizedTest
    @ValueSource(longs = {-65_536, -65_535})
    void aGreetingRevealsNoAddressThatBypassesTheRelays(long version) throws IOException {
        assertThat(relayed(greetingAndVote(version, "127.0.0.1:3888")))
                .isEqualTo(greetingAndVote(version, "0.0.0.0:3888"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "short", "the start of a TLS handshake"})
    void otherBytesArriveUnchanged(String text) throws IOException {
        assertThat(relayed(text.getBytes(UTF_8))).asString(UTF_8).isEqualTo(text);
    }

    private static byte[] greetingAndVote(long version, String address) {
        return new WireOutput()
                .int64(version)
                .int64(1)
                .buffer(address.getBytes(UTF_8))
                .buffer("a vote".getBytes(UTF_8))
                .toByteArray();
    }

    private static byte[] relayed(byte[] sent) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (HighLatencyNetwork network = new HighLatencyNetwork(Duration.ZERO);
                ServerSocket port = new ServerSocket(0, 1, loopback)) {
            String line = network.line(1, 2, port.getLocalPort(), port.getLocalPort());
            int electionRelay = Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
            try (Socket sender = new Socket(loopback, electionRelay)) {
                sender.getOutputStream().write(sent);
            }
            port.setSoTimeout(TIMEOUT_MS);
            try (Socket receiver = port.accept()) {
                receiver.setSoTimeout(TIMEOUT_MS);
                return receiver.getInputStream().readAllBytes();
            }
        }
    }
}
