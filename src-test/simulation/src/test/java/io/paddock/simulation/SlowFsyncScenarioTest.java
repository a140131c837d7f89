package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.storage.SimDisk;
import org.junit.jupiter.api.Test;

/** How many fsyncs a write waits for, one after the other. Each takes far longer than all else, so simulated time counts them. */
class SlowFsyncScenarioTest {

    private static final long FSYNC_MS = 500;

    private final Stage stage = new Stage(3, 0, ServerOptions.SHIPPED.zab());

    private Probe sessionOnSlowDisks() {
        stage.boot(1, 2, 3);
        Probe probe = stage.session(stage.leaderOf(1, 2, 3));
        stage.pass(2_000);
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(FSYNC_MS));
        return probe;
    }

    private long fsyncsOfWrite(Probe probe, String path) {
        long startMs = stage.nowMs();
        stage.done(probe.create(path));
        return (stage.nowMs() - startMs) / FSYNC_MS;
    }

    @Test
    void theFirstWriteOfANewLogFileWaitsForTwoFsyncs() {
        Probe probe = sessionOnSlowDisks();
        assertThat(fsyncsOfWrite(probe, "/a")).isEqualTo(1);
        stage.simulation().peers().values().forEach(peer -> peer.storage().log().roll());
        assertThat(fsyncsOfWrite(probe, "/b")).isEqualTo(2);
    }

    @Test
    void noWriteWaitsForTheFsyncOfTheMark() {
        Probe probe = sessionOnSlowDisks();
        for (int i = 0; i < 15; i++) {
            assertThat(fsyncsOfWrite(probe, "/n" + i)).isEqualTo(1);
        }
    }

    /** The accepted epoch of the leader, then that of the follower, then both current epochs. ZooKeeper waits for the same three. */
    @Test
    void aNewLeaderServesAfterThreeFsyncs() {
        sessionOnSlowDisks();
        long startMs = stage.nowMs();
        stage.peer(3).kill("test");
        stage.await("a leader", () -> stage.peer(2).leads());
        assertThat((stage.nowMs() - startMs) / FSYNC_MS).isEqualTo(3);
    }

    @Test
    void theFirstBatchOfALogFileSurvivesAPowerFailure() {
        Probe probe = sessionOnSlowDisks();
        // The periodic check of the files would complete the fsync of paddock.reached, which covers the directory too.
        stage.done(probe.create("/checked"));
        stage.simulation().peers().values().forEach(peer -> peer.storage().log().roll());
        stage.done(probe.create("/a"));
        stage.simulation().peers().values().forEach(peer -> peer.crash(SimDisk.Loss.NOTHING_SURVIVES));
        stage.boot(1, 2, 3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }
}
