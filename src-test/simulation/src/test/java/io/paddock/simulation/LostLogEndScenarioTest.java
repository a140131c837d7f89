package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.Peer;
import io.paddock.server.storage.SimDisk.Loss;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A voter whose mark shows that fsynced transactions are missing at the end of its log (H42). */
class LostLogEndScenarioTest {

    /** Servers 2 and 3 have acknowledged a write that server 1 lacks. All are down, and server 2 has lost the write. */
    private static Stage withLostWrite() {
        Stage stage = withWriteThatServer1Lacks();
        stage.peer(2).storage().loseEndOfLog();
        return stage;
    }

    private static Stage withWriteThatServer1Lacks() {
        Stage stage = new Stage(3);
        stage.boot(1, 2, 3);
        Probe probe = stage.session(stage.leaderOf(1, 2, 3));
        stage.pass(1_100); // The next batch finds the background fsync of paddock.reached complete.
        stage.peer(1).kill("test");
        stage.done(probe.create("/precious"));
        stage.pass(1_100);
        stage.peer(2).kill("test");
        stage.peer(3).kill("test");
        return stage;
    }

    @Test
    void aVoterThatLostTheEndOfItsLogWaitsForTheIntactOne() {
        requireWaitForTheIntactVoter(withLostWrite());
    }

    @Test
    void aVoterThatLostItsLogAndItsMarkWaitsForTheIntactOne() {
        Stage stage = withWriteThatServer1Lacks();
        assertThat(stage.peer(2).storage().loseNewestLog()).isTrue();
        requireWaitForTheIntactVoter(stage);
    }

    private static void requireWaitForTheIntactVoter(Stage stage) {
        stage.boot(2);
        stage.powerOff(2, Loss.NOTHING_SURVIVES);
        stage.boot(1, 2);
        stage.pass(10_000);
        assertThat(stage.peer(1).serves() || stage.peer(2).serves()).isFalse();
        stage.boot(3);
        stage.leaderOf(1, 2, 3);
        stage.peer(3).kill("test");
        stage.powerOff(2, Loss.NOTHING_SURVIVES);
        stage.boot(2);
        assertThat(stage.has(stage.leaderOf(1, 2), "/precious")).isTrue();
    }

    @Test
    void aVoterThatLostTheEndOfItsLogMayLosePowerWhileItIsRestored() {
        for (int changes = 0; changes < 30; changes++) {
            Stage stage = withLostWrite();
            stage.boot(1, 2, 3);
            stage.peer(2).storage().losePowerAfter(changes);
            stage.leaderOf(1, 2, 3);
            assertThat(stage.has(stage.peer(2), "/precious")).isTrue();
        }
    }

    @Test
    void aVoterThatLostTheEndOfItsLogMayContinueAsAnObserver() {
        Stage stage = withLostWrite();
        stage.peer(2).edit(withServer2AsObserver(stage));
        stage.boot(1, 2);
        stage.pass(10_000);
        assertThat(stage.peer(1).serves() || stage.peer(2).serves()).isFalse();
        stage.boot(3);
        assertThat(stage.has(stage.leaderOf(1, 3), "/precious")).isTrue();
    }

    @Test
    void aVoterStillWithholdsItsLogAfterAStartAsAnObserver() {
        Stage stage = withLostWrite();
        stage.peer(2).edit(withServer2AsObserver(stage));
        stage.boot(1, 2);
        stage.pass(10_000);
        stage.peer(2).kill("its file is edited");
        stage.peer(2).edit(stage.simulation().world().ensemble());
        stage.boot(2);
        stage.pass(10_000);
        assertThat(stage.peer(2).withholds()).isTrue();
        assertThat(stage.peer(1).serves()).isFalse();
        stage.boot(3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/precious")).isTrue();
    }

    private static Ensemble withServer2AsObserver(Stage stage) {
        Ensemble all = stage.simulation().world().ensemble();
        Peer observer = new Peer(2, all.peer(2).addresses(), false, null);
        return Ensemble.majority(0, List.of(all.peer(1), observer, all.peer(3)));
    }

    private static Stage withCopiesOfRunningServers(long... copied) throws IOException {
        return withCopiesOfRunningServers(new Stage(3), copied);
    }

    private static Stage withCopiesOfRunningServers(Stage stage, long... copied) throws IOException {
        stage.boot(1, 2, 3);
        stage.done(stage.session(stage.leaderOf(1, 2, 3)).create("/a"));
        stage.pass(50);
        stage.simulation().peers().values().forEach(peer -> peer.kill("test"));
        for (long sid : copied) {
            stage.peer(sid).storage().markNextLog();
        }
        return stage;
    }

    @Test
    void copiesOfRunningServersElectALeader() throws IOException {
        Stage stage = withCopiesOfRunningServers(1, 2, 3);
        stage.boot(1, 2, 3);
        assertThat(stage.peer(1).withholds()).isTrue();
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }

    @Test
    void aMajorityOfCopiesWaitsForTheLastVoter() throws IOException {
        Stage stage = withCopiesOfRunningServers(1, 2);
        stage.boot(1, 2);
        stage.pass(10_000);
        assertThat(stage.peer(1).serves() || stage.peer(2).serves()).isFalse();
        assertThat(stage.peer(1).withholds()).isTrue();
        assertThat(stage.peer(1).replica().historyReport().end().zxid()).isPositive();
        stage.boot(3);
        stage.done(stage.session(stage.leaderOf(1, 2, 3)).create("/b"));
    }

    @Test
    void initializedVotersDoNotOutvoteACopy() throws IOException {
        Stage stage = withCopiesOfRunningServers(1);
        for (long sid = 2; sid <= 3; sid++) {
            stage.peer(sid).wipe();
            stage.peer(sid).storage().initialize();
        }
        stage.boot(1);
        stage.pass(1_000);
        stage.boot(2, 3);
        stage.pass(50);
        stage.peer(1).pause(600);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }

    @Test
    void copiesRestoreAnEmptyVoterThatIsAQuorum() throws IOException {
        Stage weighted =
                Stage.of(Members.weighted(Members.majority(3, 0), new TreeMap<>(Map.of(1L, 3L))), 0, Variant.USUAL);
        Stage stage = withCopiesOfRunningServers(weighted, 2, 3);
        stage.peer(1).wipe();
        stage.boot(1, 2, 3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }

    @Test
    void copiesNeverYieldToAnEmptyVoterThatIsAQuorum() throws IOException {
        Stage weighted =
                Stage.of(Members.weighted(Members.majority(3, 0), new TreeMap<>(Map.of(1L, 3L))), 0, Variant.USUAL);
        Stage stage = withCopiesOfRunningServers(weighted, 2, 3);
        stage.peer(1).wipe();
        stage.simulation().world().network().block(1, 2);
        stage.simulation().world().network().block(1, 3);
        stage.boot(1, 2, 3);
        stage.pass(30_000);
        stage.mend();
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }

    @Test
    void aStaleVoteOfAStoppedCopyDoesNotCompleteAnElection() throws IOException {
        Stage stage = withCopiesOfRunningServers(1, 2);
        stage.boot(1, 2, 3);
        stage.pass(150);
        stage.peer(2).kill("test");
        stage.pass(10_000);
        assertThat(stage.peer(1).serves() || stage.peer(3).serves()).isFalse();
        stage.boot(2);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }

    @Test
    void aStaleVoteOfAStoppedIntactVoterDoesNotCompleteAnElection() throws IOException {
        Stage stage = withCopiesOfRunningServers(1, 2);
        stage.boot(1, 2, 3);
        stage.pass(150);
        stage.peer(3).kill("test");
        stage.pass(10_000);
        assertThat(stage.peer(1).serves() || stage.peer(2).serves()).isFalse();
        stage.boot(3);
        assertThat(stage.has(stage.leaderOf(1, 2, 3), "/a")).isTrue();
    }

    @Test
    void aCopyThatMissedTheFirstLeaderFollowsTheSecond() throws IOException {
        Stage stage = withCopiesOfRunningServers(1, 2);
        stage.boot(1, 2, 3);
        stage.await("server 1 discloses its log", () -> !stage.peer(1).withholds());
        stage.simulation().world().network().block(1, 3);
        stage.leaderOf(2, 3);
        stage.peer(3).kill("test");
        stage.pass(20_000);
        assertThat(stage.has(stage.leaderOf(1, 2), "/a")).isTrue();
    }

    @Test
    void aCopyVotesNormallyAfterASynchronizationWithoutWrites() throws IOException {
        Stage stage = withCopiesOfRunningServers(1, 2, 3);
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        stage.simulation().peers().values().forEach(peer -> peer.kill("test"));
        stage.boot(1, 2);
        assertThat(stage.has(stage.leaderOf(1, 2), "/a")).isTrue();
    }
}
