package io.paddock.server.peerport.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.paddock.server.peerport.TestPeers;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetransmissionTest {

    /** Linux refuses a longest wait above 120 s, as an older kernel refuses any. The connection must still open. */
    @ParameterizedTest
    @CsvSource({"1000, 1000", "3000, 3000", "200, 1000", "150000,"})
    void bothEndsResendLostPacketsWithinTheLeaderTimeout(long leaderTimeoutMs, Integer longestWaitMs) throws Exception {
        assumeTrue(Epoll.isAvailable(), "needs Linux");
        Retransmission retransmission = new Retransmission(200_000, leaderTimeoutMs);
        Sockets sockets = new Sockets(TestPeers.drivenLoop("retransmission"), false, retransmission, null, wire -> {});
        try {
            CompletableFuture<Channel> accepted = new CompletableFuture<>();
            Channel listener = sockets.acceptor(accepted::complete, null)
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            Channel dialled =
                    sockets.dialler().connect(listener.localAddress()).sync().channel();

            for (Channel end : List.of(dialled, accepted.get(30, TimeUnit.SECONDS))) {
                requireIfSupported("tcp_retries2", end, EpollChannelOption.TCP_USER_TIMEOUT, 200_000);
                requireIfSupported("tcp_thin_linear_timeouts", end, Retransmission.THIN_LINEAR_TIMEOUTS, 1);
                if (longestWaitMs != null) {
                    requireIfSupported("tcp_rto_max_ms", end, Retransmission.RTO_MAX_MS, longestWaitMs);
                }
                assertThat(end.isActive()).isTrue();
            }
        } finally {
            sockets.close();
        }
    }

    /** A kernel that has the system-wide setting also has the socket option. */
    private static void requireIfSupported(String sysctl, Channel end, ChannelOption<Integer> option, int expected) {
        if (Files.exists(Path.of("/proc/sys/net/ipv4", sysctl))) {
            assertThat(end.config().getOption(option)).as(option.name()).isEqualTo(expected);
        }
    }
}
