package io.paddock.server.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OtherMembersTest {

    @Test
    void aServerIsUnderstoodByItsAnswerToSrvr() {
        String answer = """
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
        assertThat(OtherMembers.read(answer, 7))
                .isEqualTo(new OtherMembers.Said("follower", 0x30000002aL, 1203, 0.5211, 7));
    }

    @Test
    void oneThatDoesNotServeSaysNothingOfThat() {
        assertThat(OtherMembers.read("This ZooKeeper instance is not currently serving requests\n", 7))
                .isNull();
    }
}
