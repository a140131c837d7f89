package io.paddock.server.admin.console.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.paddock.server.admin.status.StatusParser;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MemberStatusTest {

    /** An address for documentation. No test connects to it. */
    private static final InetSocketAddress REMOTE = new InetSocketAddress("192.0.2.7", 0);

    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";
    private static final String SRVR = """
            Zookeeper version: 3.9.5-0, built on 2026-02-11 20:18 UTC
            Latency min/avg/max: 0/0.5211/36
            Received: 1203
            Sent: 1210
            Connections: 4
            Outstanding: 0
            Zxid: 0x30000002a
            Mode: follower
            Node count: 11
            """;

    @Test
    void theStatusIsParsedFromTheSrvrResponse() {
        assertThat(StatusParser.srvr(SRVR).isPaddock()).isFalse();
        assertThat(MemberStatus.of(REMOTE, StatusParser.srvr(SRVR), null, 7))
                .isEqualTo(new MemberStatus(REMOTE, "follower", 0x30000002aL, 1203, "3.9.5", null, 7));
        assertThat(MemberStatus.of(REMOTE, StatusParser.srvr(SRVR.replace("1203", "9".repeat(30))), null, 7))
                .isNull();
    }

    @Test
    void aServerWithoutAQuorumCanStillBeAskedForItsJournal() {
        assertThat(StatusParser.srvr(NOT_SERVING).isPaddock()).isFalse();
        assertThat(StatusParser.srvr(NOT_SERVING + "It has no leader\n").isPaddock())
                .isTrue();
        MemberStatus status =
                MemberStatus.of(REMOTE, StatusParser.srvr(NOT_SERVING), "Release: 1\nAdminServer: http port 8080\n", 7);
        assertThat(status.serves()).isFalse();
        assertThat(status.whyNoAdminServer()).isNull();
    }

    @Test
    void anAdminServerOnTheLoopbackOfAnotherMachineIsNotTried() {
        String peer = "Release: 1\nAdminServer: http port 8080, loopback only\n";
        assertThat(MemberStatus.of(REMOTE, StatusParser.srvr(SRVR), peer, 7).whyNoAdminServer())
                .contains("admin.serverAddress");
    }

    @Test
    void aPasswordLeavesTheMachineOnlyOverHttps() {
        Caller caller = new Caller(new EmbeddedChannel(), "ann:secret".getBytes(StandardCharsets.UTF_8));
        assertThat(caller.authorization(REMOTE.getAddress(), false)).isEqualTo("ip");
        assertThat(caller.authorization(REMOTE.getAddress(), true)).isEqualTo("digest ann:secret");
    }
}
