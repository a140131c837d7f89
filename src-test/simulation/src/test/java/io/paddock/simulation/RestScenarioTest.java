package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.ZabOptions;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that have nothing to do leave out ticks, and nothing is late for it. */
class RestScenarioTest {

    private static final int TICK_MS = 2_000;
    private static final long FOR_EVER = 10_000_000;

    private final Stage stage = new Stage(3, 1, ZabOptions.of(TICK_MS, 10, 5));
    private final Collection<SimPeer> peers = stage.simulation().peers().values();
    private final SimPeer leader = boot();

    private SimPeer boot() {
        peers.forEach(SimPeer::restWhenIdle);
        stage.boot(1, 2, 3, 4);
        SimPeer elected = stage.leaderOf(1, 2, 3, 4);
        stage.pass(3_000);
        return elected;
    }

    @Test
    void anIdleMemberNeedsAFewTicksForEachPing() {
        List<Long> before = peers.stream().map(SimPeer::ticks).toList();
        long epoch = leader.tree().lastZxid() >>> 32;

        stage.pass(60_000);

        int i = 0;
        for (SimPeer peer : peers) {
            assertThat(peer.serves()).isTrue();
            assertThat(peer.ticks() - before.get(i++)).as("ticks of %s", peer).isBetween(250L, 1_000L);
        }
        assertThat(leader.leads()).isTrue();
        assertThat(leader.tree().lastZxid() >>> 32).isEqualTo(epoch);
    }

    @Test
    void aLeaderThatHangsIsLeftWithinASecond() {
        long start = stage.nowMs();
        leader.pause(FOR_EVER);

        stage.await("it is left", () -> peers.stream().filter(SimPeer::serves).count() == 1);

        assertThat(stage.nowMs() - start).isBetween(750L, 1_060L);
    }

    @Test
    void aSessionExpiresAtItsDeadline() {
        for (int timeoutMs = 2 * TICK_MS; timeoutMs < 3 * TICK_MS; timeoutMs += 330) {
            stage.pass(70);
            Probe silent = Probe.at(leader, timeoutMs);
            stage.await("a session", silent::isOpen);
            long deadline = leader.replica().sessionsByDeadline().firstKey();

            stage.await("its end", () -> leader.replica().sessionsByDeadline().isEmpty());

            assertThat(leader.localMs() - deadline).isBetween(0L, 20L);
        }
    }
}
