package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.tree.Tree;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.peer.ZabOptions;
import org.junit.jupiter.api.Test;

/** A learner that is far behind catches up from the leader's log in parts (decision 0037). Server 1 is that learner. */
class LogPartScenarioTest {

    /** About 5 transactions. */
    private static final long PART_BYTES = 2_200;

    private static final int PART_TXNS_MAX = 7;
    private static final int MISSED = 60;
    private static final ZabOptions KEEPS_TWO = new ZabOptions(200, 2_000, 1_000, 2, ZabOptions.COUNTER_MAX, false);

    private Stage stage;
    private SimPeer leader;
    private SimPeer learner;
    private Probe writer;
    private int created;

    private void start(int voters, int observers, long away) {
        stage = new Stage(voters, observers, KEEPS_TWO);
        long[] all = stage.simulation().peers().keySet().stream()
                .mapToLong(sid -> sid)
                .toArray();
        stage.simulation().peers().values().forEach(peer -> peer.storage().limitLogParts(PART_BYTES));
        stage.boot(all);
        leader = stage.leaderOf(all);
        learner = stage.peer(away);
        writer = stage.session(leader);
        stage.pass(100);
    }

    private void leaveBehind() {
        start(3, 0, 1);
        learner.kill("to fall behind");
        create(MISSED);
    }

    private void create(int count) {
        for (int i = 0; i < count; i++) {
            stage.done(writer.create("/n" + created++));
        }
    }

    private void awaitFirstPart() {
        long before = learner.tree().lastZxid();
        stage.await("the learner has applied a part", () -> learner.tree().lastZxid() > before);
    }

    private void awaitCaughtUp() {
        stage.await("the learner has all writes", () -> learner.serves() && stage.has(learner, "/n" + (created - 1)));
    }

    @Test
    void aLearnerBuffersOneLogPartAtATimeWhileClientsWrite() {
        leaveBehind();
        learner.boot();
        Tree own = learner.tree();
        stage.await("the learner is sent a part", () -> leader.process().sentParts() > 0);
        create(2);

        stage.await("the learner serves", () -> {
            assertThat(learner.process().outstanding()).isLessThanOrEqualTo(2 * PART_TXNS_MAX);
            return learner.serves();
        });
        awaitCaughtUp();
        assertThat(learner.tree()).isSameAs(own);
        assertThat(leader.process().sentParts()).isGreaterThan(MISSED / PART_TXNS_MAX);
    }

    @Test
    void aLearnerRequestsTheNextLogPartOnlyWhenThePreviousPartIsOnDisk() {
        leaveBehind();
        learner.boot();
        awaitFirstPart();
        learner.storage().hangUntil(stage.nowMs() + 1_000);
        long parts = leader.process().sentParts();
        stage.pass(900);

        assertThat(leader.process().sentParts()).isEqualTo(parts);
        Tree own = learner.tree();
        awaitCaughtUp();
        assertThat(learner.tree()).isSameAs(own);
    }

    /** The pause after a failed attempt doubles. A learner would lose in it what the parts have gained. */
    @Test
    void aLearnerThatHasMadeProgressReconnectsWithoutBackoff() {
        leaveBehind();
        learner.boot();
        for (int attempt = 0; attempt < 6; attempt++) {
            awaitFirstPart();
            stage.simulation().world().network().breakLinksOf(1);
            stage.await("the learner has lost the leader", () -> !(learner.replicaRole() instanceof Synchronizing));
            long lostMs = stage.nowMs();
            stage.await("the learner synchronizes again", () -> learner.replicaRole() instanceof Synchronizing);
            assertThat(stage.nowMs() - lostMs).isLessThan(KEEPS_TWO.tickMs());
        }
        awaitCaughtUp();
    }

    @Test
    void anObserverCatchesUpInParts() {
        start(3, 1, 4);
        learner.kill("to fall behind");
        create(MISSED);
        learner.boot();

        awaitCaughtUp();
        assertThat(leader.process().sentParts()).isPositive();
    }

    @Test
    void aCatchUpInPartsSurvivesAPowerLossAnywhere() {
        for (int changes = 0; changes < 12; changes += 2) {
            leaveBehind();
            learner.boot();
            learner.storage().losePowerAfter(changes);
            stage.await("the power fails", () -> !learner.isUp());

            stage.await("the learner restarts", learner::isUp);
            awaitCaughtUp();
        }
    }

    @Test
    void aLeaderThatNeedsTheLearnerForItsQuorumSendsPartsToo() {
        leaveBehind();
        stage.peer(2).kill("to leave no quorum");
        stage.await("the leader resigns", () -> !leader.serves());
        learner.boot();
        Tree own = learner.tree();

        awaitCaughtUp();
        assertThat(learner.tree()).isSameAs(own);
        assertThat(leader.process().sentParts()).isPositive();
    }

    @Test
    void aLearnerThatIsSlowerThanTheWritersStopsRequestingLogParts() {
        leaveBehind();
        learner.boot();
        awaitFirstPart();

        for (int i = 0; i < 12 && !learner.serves(); i++) {
            learner.storage().hangUntil(stage.nowMs() + 1_000);
            create(MISSED / 2);
            long parts = leader.process().sentParts();
            learner.storage().hangUntil(0);
            stage.await(
                    "the learner makes progress",
                    () -> learner.serves() || leader.process().sentParts() > parts);
        }
        assertThat(learner.serves()).isTrue();
    }

    @Test
    void aPurgeKeepsTheLogThatALearnerIsCatchingUpFrom() {
        leaveBehind();
        learner.boot();
        Tree own = learner.tree();
        awaitFirstPart();
        learner.storage().hangUntil(stage.nowMs() + 1_500);
        for (int i = 0; i < 12; i++) {
            create(1);
            leader.storage().snapshot(leader.tree());
        }
        stage.pass(50);
        assertThat(leader.storage().files()).doesNotContain("snapshot.0");

        awaitCaughtUp();
        assertThat(learner.tree()).isSameAs(own);
    }

    @Test
    void aLearnerGetsASnapshotIfTheLogIsGone() {
        leaveBehind();
        for (int i = 0; i < 12; i++) {
            create(1);
            leader.storage().snapshot(leader.tree());
        }
        stage.pass(50);
        learner.boot();
        Tree own = learner.tree();

        awaitCaughtUp();
        assertThat(learner.tree()).isNotSameAs(own);
    }

    @Test
    void zooKeeperGetsOneDiff() {
        leaveBehind();
        learner.space().imitateZooKeeper();
        learner.boot();

        awaitCaughtUp();
        assertThat(leader.process().sentParts()).isZero();
    }

    @Test
    void heldClientsStayThroughThePartsOfAnEstablishedLeader() {
        ClientStage clients = startWithClients();
        ClientSession held = clients.connect(1);
        ClientSession other = clients.connect(3);
        clients.cutOff(1);
        clients.awaitHold(1);
        long before = leader.tree().lastZxid();
        for (int i = 0; i < 20; i++) {
            other.send(ClientStage.set(ClientStage.A));
        }
        stage.await("all writes are committed", () -> leader.tree().lastZxid() >= before + 20);
        stage.pass(50);
        stage.mend();
        clients.awaitAllServing();

        assertThat(leader.process().sentParts()).isPositive();
        clients.requireKept(held);
        clients.finish();
    }

    /** G2: the new leader's log ends with writes that no quorum has, and its parts bring them. */
    @Test
    void heldClientsSeeNoPartOfALeaderThatIsNotEstablished() {
        ClientStage clients = startWithClients();
        clients.connect(1);
        ClientSession other = clients.connect(3);
        stage.isolate(3);
        for (int i = 0; i < 20; i++) {
            other.send(ClientStage.set(ClientStage.A));
        }
        stage.pass(100);
        stage.peer(2).kill("to leave no quorum");
        leader.kill("to lead again");
        leader.boot();
        clients.awaitHold(1);
        stage.mend();
        stage.await("the learner is sent a part", () -> leader.process().sentParts() > 0);
        assertThat(leader.replicaRole()).isInstanceOf(Establishing.class);
        assertThat(learner.replicaRole()).isInstanceOf(Synchronizing.class);
        assertThat(learner.replica().holdsClients()).isTrue();

        stage.leaderOf(1, 3);
    }

    private ClientStage startWithClients() {
        stage = new Stage(3, 0, new ZabOptions(200, 10_000, 5_000, 2, ZabOptions.COUNTER_MAX, false));
        stage.simulation().peers().values().forEach(peer -> peer.storage().limitLogParts(PART_BYTES));
        leader = stage.peer(3);
        learner = stage.peer(1);
        return new ClientStage(stage);
    }
}
