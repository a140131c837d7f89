package io.paddock.server.zab.leader;

import static io.paddock.server.zab.Zab.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.Recorder;
import io.paddock.server.zab.Zab;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.peer.ClientSide;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import org.junit.jupiter.api.Test;

/** When server 1 steps down as leader, with a session timeout of 4 s and a sync limit of 10 s. */
class QuorumTimeoutTest {

    private static final long STEP_MS = 100;

    private final History history = Zab.history(3);
    private final Recorder world = new Recorder(() -> history);
    private EnsembleRole role;
    private long nowMs;
    private int sessionTimeoutMs = 4_000;
    private boolean keepsConnections = true;

    @Test
    void withDeadlinesEverywhereTheLeaderWaitsForTheSyncLimit() {
        lead(3, true);
        assertThat(msUntilItResigns()).isBetween(10_000L, 12_300L);
    }

    @Test
    void aZooKeeperObserverHasNoDeadlinesAndShortensTheWait() {
        lead(3, true);
        role = role.onLinked(4, EnsembleRole.INBOUND, nowMs, world);
        receive(4, Zab.observerInfo(4));
        receive(4, Zab.ackEpoch(z("1.3"), 1));
        receive(4, QuorumPacket.of(PacketType.ACK, z("2.0")));
        assertThat(msUntilItResigns()).isBetween(2_900L, 3_200L);
    }

    @Test
    void followersWithoutDeadlinesAreGivenTheirLimitAndHalfATimeout() {
        keepsConnections = false;
        lead(3, true);
        assertThat(msUntilItResigns()).isBetween(2_900L, 3_200L);
    }

    @Test
    void withZooKeeperFollowersTheLeaderWaitsForTheSyncLimit() {
        lead(3, false);
        assertThat(msUntilItResigns()).isBetween(10_000L, 12_300L);
    }

    @Test
    void theLeaderOfTwoVotersWaitsForTheSyncLimit() {
        lead(2, true);
        assertThat(msUntilItResigns()).isBetween(10_000L, 12_300L);
    }

    @Test
    void aFollowerThatHasOnlyReceivedTheEpochDoesNotCountTowardTheQuorum() {
        keepsConnections = false;
        lead(3, true);
        join(3, true);
        assertThat(msUntilItResigns()).isBetween(2_900L, 3_200L);
    }

    @Test
    void theLeaderWaitsForADisconnectedFollowerWhileTheOtherIsPaused() {
        keepsConnections = false;
        lead(3, true);
        join(3, true);
        receive(3, Zab.ackEpoch(z("1.3"), 1));
        receive(3, QuorumPacket.of(PacketType.ACK, z("2.0")));
        while (nowMs < 5_000) {
            tick();
            receive(2, QuorumPacket.of(PacketType.PING, z("2.0"), new byte[0]));
        }
        role = role.onUnlinked(2, "test", nowMs, world);
        assertThat(msUntilItResigns()).isBetween(1_900L, 2_200L);
    }

    @Test
    void theLeaderResignsBeforeAShortSessionExpiresWhenAllConnectionsBreak() {
        sessionTimeoutMs = 1_000;
        keepsConnections = false;
        lead(3, true);
        role = role.onUnlinked(2, "test", nowMs, world);
        assertThat(msUntilItResigns()).isBetween(500L, 700L);
    }

    private void lead(int voters, boolean ours) {
        ZabOptions options = new ZabOptions(
                2_000, 20_000, 10_000, 1_000, 500, ZabOptions.COUNTER_MAX, false, true, true, keepsConnections);
        Self self = new Self(1, Zab.self(1, voters, history).configuration(), options, history);
        role = new Establishing(self, false, Zab.ELECTION, nowMs).begin(nowMs, world);
        join(2, ours);
        persisted(1);
        receive(2, Zab.ackEpoch(z("1.3"), 1));
        persisted(2);
        receive(2, QuorumPacket.of(PacketType.ACK, z("2.0")));
        ((Leading) role).tell(new ClientSide() {
            @Override
            public int shortestSessionTimeoutMs() {
                return sessionTimeoutMs;
            }
        });
    }

    /** Its link has the number of the server. */
    private void join(long sid, boolean ours) {
        byte[] info = Zab.learnerInfo(sid, ours, 0);
        role = role.onLinked(sid, EnsembleRole.INBOUND, nowMs, world);
        receive(sid, QuorumPacket.of(PacketType.FOLLOWER_INFO, z("1.0"), info));
    }

    private void receive(long link, QuorumPacket packet) {
        role = role.onPacket(link, packet, nowMs, world);
    }

    private void persisted(long currentEpoch) {
        history.onEpochsPersisted(2, currentEpoch);
        role = role.onEpochsPersisted(nowMs, world);
    }

    private void tick() {
        nowMs += STEP_MS;
        role = role.onTick(nowMs, world);
    }

    private long msUntilItResigns() {
        long startMs = nowMs;
        while (role instanceof Leading && nowMs - startMs < 60_000) {
            tick();
        }
        assertThat(role).isInstanceOf(Looking.class);
        return nowMs - startMs;
    }
}
