package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.peer.ZabOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * H47: the disk of one server hangs while the other servers continue. {@code initLimit} and {@code syncLimit} are too
 * long to end that state.
 */
class DiskLagScenarioTest {

    private static final long TICK_MS = 2_000;
    private static final long HANG_MS = 8_000;
    private static final long ROOM_BYTES = 10_000;

    /** Fewer than half of the room holds. */
    private static final int FEW = 10;

    /** More than it holds, and fewer than {@link #MANY}. */
    private static final int KEPT_MAX = 60;

    private static final int MANY = 120;
    private static final int RECENT_MAX = 5;

    private final Stage stage =
            new Stage(3, 1, new ZabOptions(TICK_MS, 60_000, 60_000, RECENT_MAX, ZabOptions.COUNTER_MAX, false));

    private SimPeer leader;
    private Probe writer;
    private int written;

    @ParameterizedTest
    @ValueSource(longs = {1, 4})
    void aLearnerLeavesWhenItsDiskIsTooFarBehind(long sid) {
        SimPeer learner = beginWith(sid);
        hang(learner, HANG_MS);
        write(FEW);
        assertThat(learner.serves()).isTrue();
        write(MANY);
        assertThat(learner.serves()).isFalse();
        assertThat(stage.has(learner, "/" + KEPT_MAX)).isFalse();
        awaitAllAt(learner);
    }

    @Test
    void shortDiskStallsDoNotAddUpToTheLagLimit() {
        SimPeer follower = beginWith(1);
        Object role = follower.replicaRole();
        while (written < MANY) {
            hang(follower, 400);
            write(FEW);
            stage.pass(500);
        }
        assertThat(follower.replicaRole()).isSameAs(role);
    }

    @Test
    void aFollowerWithALaggingDiskKeepsFollowingIfTheQuorumNeedsIt() {
        begin();
        SimPeer follower = stage.peer(2);
        Object role = follower.replicaRole();
        hang(follower, 1_000);
        while (written < MANY) {
            writer.create("/" + ++written);
        }
        awaitAllAt(follower);
        assertThat(follower.replicaRole()).isSameAs(role);
    }

    @Test
    void writesWaitForALeaderWhoseDiskIsTooFarBehind() {
        beginWith(1);
        Object role = leader.replicaRole();
        hang(leader, TICK_MS - 100);
        Probe.Request waiting = writeUntilOneWaits();
        assertThat(written).isBetween(FEW, KEPT_MAX);
        stage.done(waiting);
        assertThat(leader.replicaRole()).isSameAs(role);
    }

    @Test
    void aLeaderResignsIfItsLaggingDiskStallsForTwoSeconds() {
        beginWith(1);
        hang(leader, HANG_MS);
        writeUntilOneWaits();
        stage.pass(TICK_MS);
        assertThat(leader.serves()).isFalse();
        assertThat(stage.has(stage.leaderOf(1, 2), "/" + (written - 1))).isTrue();
    }

    @ParameterizedTest(name = "server {0}, which has missed {1}")
    @CsvSource({"1, 2", "4, 2", "1, 50", "4, 50"})
    void aLearnerThatIsOverrunDuringCatchUpKeepsItsTransactionsAndRejoins(long sid, int missed) {
        begin();
        write(missed);
        SimPeer learner = stage.peer(sid);
        stage.boot(sid);
        stage.await("the learner synchronizes", () -> learner.replicaRole() instanceof Synchronizing);
        hang(learner, HANG_MS);
        write(MANY);
        assertThat(learner.outstanding()).isLessThan(missed + KEPT_MAX);
        stage.await("the learner stops synchronizing", () -> !(learner.replicaRole() instanceof Synchronizing));
        assertThat(learner.serves()).isFalse();
        assertThat(stage.has(learner, "/" + (missed + 1))).isTrue();
        awaitAllAt(learner);
    }

    private void begin() {
        for (long sid = 1; sid <= 4; sid++) {
            stage.peer(sid).allowWaiting(ROOM_BYTES);
        }
        stage.boot(2, 3);
        leader = stage.leaderOf(2, 3);
        writer = stage.session(leader);
    }

    private SimPeer beginWith(long sid) {
        begin();
        stage.boot(sid);
        stage.await("the server serves", stage.peer(sid)::serves);
        return stage.peer(sid);
    }

    private void hang(SimPeer peer, long ms) {
        peer.storage().hangUntil(stage.nowMs() + ms);
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            stage.done(writer.create("/" + ++written));
        }
    }

    private Probe.Request writeUntilOneWaits() {
        Probe.Request last;
        do {
            last = writer.create("/" + ++written);
            stage.pass(60);
        } while (last.answered() && written < MANY);
        return last;
    }

    private void awaitAllAt(SimPeer peer) {
        stage.await("the server has all writes", () -> peer.serves() && stage.has(peer, "/" + written));
    }
}
