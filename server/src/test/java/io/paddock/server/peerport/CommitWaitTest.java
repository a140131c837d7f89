package io.paddock.server.peerport;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.PacketType;
import io.paddock.server.zab.QuorumPacket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CommitWaitTest {
    private final CommitWait wait = new CommitWait(0);

    @Test
    void manyCommitsWaitButOnlyOnce() {
        assertThat(waitsBehind(CommitWait.COMMITS_MIN, 0)).isTrue();
        assertThat(waitsBehind(CommitWait.COMMITS_MIN, 1)).isFalse();
        assertThat(waitsBehind(CommitWait.COMMITS_MIN, 2)).isTrue();
    }

    @Test
    void fewCommitsGoAtOnceHoweverOftenTheyCome() {
        assertThat(waitsBehind(CommitWait.COMMITS_MIN - 1, 0)).isFalse();
        assertThat(waitsBehind(CommitWait.COMMITS_MIN - 1, 1)).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = "COMMIT", mode = EnumSource.Mode.EXCLUDE)
    void noOtherPacketWaits(PacketType type) {
        wait.onWritten(QuorumPacket.of(type, 1));
        assertThat(waitsBehind(CommitWait.COMMITS_MIN, 0)).isFalse();
    }

    @Test
    void aFollowerThatAsksIsToldAtOnceForAWhile() {
        wait.onReceived(QuorumPacket.of(PacketType.REQUEST, -1));
        assertThat(waitsBehind(CommitWait.COMMITS_MIN, 0)).isFalse();
        wait.onReceived(QuorumPacket.of(PacketType.ACK, 1));
        assertThat(waitsBehind(CommitWait.COMMITS_MIN, CommitWait.ASKING_NANOS - 1))
                .isFalse();
        assertThat(waitsBehind(CommitWait.COMMITS_MIN, CommitWait.ASKING_NANOS)).isTrue();
    }

    private boolean waitsBehind(int commits, long nowNanos) {
        for (int zxid = 1; zxid <= commits; zxid++) {
            wait.onWritten(QuorumPacket.of(PacketType.COMMIT, zxid));
        }
        return wait.waits(nowNanos);
    }
}
