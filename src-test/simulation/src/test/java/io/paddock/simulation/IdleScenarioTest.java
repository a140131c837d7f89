package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.peer.ZabOptions;
import org.junit.jupiter.api.Test;

/** An idle server sleeps between the heartbeats, and still notices each failure in time (L8). */
class IdleScenarioTest {

    private static final ZabOptions OPTIONS = ServerOptions.SHIPPED.zab();
    private static final int TIMEOUT_MS = 15_000;
    private static final int HEARTBEATS = 25;

    /** An election with such fsyncs still fits into the leader timeout. */
    private static final int FSYNC_MS = 190;

    private Stage stage;
    private SimPeer leader;
    private SimPeer follower;

    private void start() {
        stage = new Stage(3, 0, OPTIONS);
        stage.boot(1, 2, 3);
        leader = stage.leaderOf(1, 2, 3);
        follower = stage.peer(leader.sid() == 1 ? 2 : 1);
        Probe client = Probe.at(follower, TIMEOUT_MS);
        stage.await("the session is open", client::isOpen);
        stage.pass(2_000);
    }

    /** With a tick every 20 ms, each server would wake more than 10 times for each heartbeat. */
    @Test
    void anIdleServerWakesLittleMoreThanTheHeartbeatsRequire() {
        start();
        long leaderSteps = leader.process().steps();
        long followerSteps = follower.process().steps();
        stage.pass(HEARTBEATS * OPTIONS.pingMs());
        assertThat(leader.process().steps() - leaderSteps).isBetween(3L * HEARTBEATS, 6L * HEARTBEATS);
        assertThat(follower.process().steps() - followerSteps).isBetween(HEARTBEATS - 1L, 3L * HEARTBEATS);
    }

    /** A tick admits a restored learner after it has announced the capacity, so the next tick has work. */
    @Test
    void aLeaderStaysAwakeUntilEveryLearnerHasItsCapacity() {
        SeededRun.of(-7099360273573970244L, Profile.LOST_DISKS, Trace.Told.NOTHING)
                .run();
        SeededRun.of(-7099360273573967808L, Profile.LOST_DISKS, Trace.Told.NOTHING)
                .run();
    }

    /** A follower that took its sleep for a part of the fsync would expect a slow election, and wait for the hung leader. */
    @Test
    void aHungLeaderIsReplacedInTimeAfterWritesThatEachEndedASleep() {
        for (long offsetMs = 0; offsetMs < OPTIONS.pingMs(); offsetMs += 20) {
            start();
            stage.pass(offsetMs);
            for (int i = 0; i < 2; i++) { // Both writes come at the same point between two heartbeats.
                stage.pass(OPTIONS.pingMs());
                follower.storage().hangUntil(stage.nowMs() + FSYNC_MS);
                Probe.at(leader, TIMEOUT_MS);
                stage.pass(OPTIONS.pingMs());
            }
            long hungMs = stage.nowMs();
            leader.pause(60_000);
            stage.await("the follower leaves", () -> !follower.serves());
            assertThat(stage.nowMs() - hungMs).isLessThan(OPTIONS.silenceMs() + OPTIONS.pingMs());
        }
    }
}
