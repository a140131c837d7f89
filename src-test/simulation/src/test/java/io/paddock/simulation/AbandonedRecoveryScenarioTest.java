package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Zxid;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.replica.recovery.OtherHistories;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An abandoned recovery beside the ensemble that serves. */
class AbandonedRecoveryScenarioTest extends RecoveryFixture {

    @Test
    void anAbandonedRecoveryNeitherReplacesNorBlocksOneThatHasServed() throws IOException {
        recoverTwice(9_000);
        stage.boot(3);
        stage.pass(5_000);
        assertThat(otherHistories(3)).anyMatch(OtherHistories.Server::serves);
        stage.peer(2).kill("stops");
        assertThat(stage.simulation()
                        .runUntil(
                                5_000,
                                () -> stage.peer(1).replicaRole() instanceof Discovering joining
                                        && joining.leader() == 3))
                .as("server 1 elects server 3")
                .isFalse();
        stage.boot(2);
        disaster.requireRecovered(peers.subList(0, 2));
        assertThat(join(2, 3, false)).as("a join on the wrong server").isFalse();
    }

    @Test
    void aRunningAbandonedRecoveryGetsNoQuorumFromANewDisk() throws IOException {
        recoverTwice(9_000);
        stage.boot(3);
        stage.pass(5_000);
        stage.peer(1).crash();
        stage.peer(2).wipe();
        stage.boot(2);
        stage.pass(2_000);
        stage.boot(1);
        requireNoQuorumUntilTheNextRecovery();
    }

    @Test
    void anEmptyVoterThatHasSeenAServedRecoveryFetchesNoOtherRecovery() throws IOException {
        recoverTwice(9_000);
        stage.peer(2).wipe();
        stage.boot(2);
        stage.pass(5_000);
        stage.peer(1).crash();
        stage.boot(3);
        stage.pass(2_000);
        stage.boot(1);
        requireNoQuorumUntilTheNextRecovery();
    }

    private void requireNoQuorumUntilTheNextRecovery() throws IOException {
        stage.pass(60_000);
        assertThat(peers).noneMatch(SimPeer::serves);
        peers.forEach(SimPeer::crash);
        recover(1, ALL);
        stage.boot(1, 2);
        disaster.requireRecovered(peers.subList(0, 2));
    }

    @Test
    void aRecoveryProceedsOnceTheOneThatHasServedIsStopped() throws IOException {
        loseEnsemble();
        disaster.recoverInVain(stage.peer(3), List.of(3L), 2_000);
        recover(1, ALL);
        stage.boot(1, 3);
        stage.pass(10_000);
        stage.peer(3).crash();
        stage.boot(2);
        disaster.requireRecovered(peers.subList(0, 2));
    }

    @Test
    void aJoinEndsAnAbandonedRecoveryAfterACrashAtEveryStep() throws IOException {
        for (int step = 0; step < 20; step++) {
            recoverTwice(step % 3 == 0 ? 2_000 : 9_000);
            assertThat(disaster.join(stage.peer(3), stage.peer(1), false, step)).isTrue();
            requireAllRecovered();
            assertThat(stage.peer(3).storage().files()).contains("before-restore-2");
        }
    }

    @Test
    void aJoinedServerStartsNoEmptyEnsembleIfItsOwnListReturns() throws IOException {
        loseEnsemble();
        disaster.recoverInVain(stage.peer(3), List.of(3L), 9_000);
        Ensemble abandoned = stage.peer(3).ensemble();
        recover(1, List.of(1L, 3L));
        stage.boot(1);
        assertThat(join(3, 1, true)).isTrue();
        restartWith(abandoned, 3);
        stage.pass(10_000);
        assertThat(stage.peer(3).serves()).isFalse();
        restartWith(stage.peer(1).ensemble(), 2, 3);
        requireAllRecovered();
    }

    @Test
    void aRecoveryThatHasServedForbidsARepeatOfTheAbandonedOne() throws IOException {
        recoverTwice(9_000);
        stage.peer(2).crash();
        stage.await("the loss of the quorum", () -> !stage.peer(1).serves());
        assertThatThrownBy(() -> disaster.recover(stage.peer(3), ALL, peers.subList(0, 1), Disaster.NO_CRASH))
                .hasMessageContaining("It has served")
                .hasMessageContaining("To keep the data here");
    }

    @Test
    void theDynamicListOfAnAbandonedRecoveryDoesNotSpread() throws IOException {
        loseDynamicEnsemble();
        disaster.recoverInVain(stage.peer(3), List.of(2L, 3L), 9_000);
        recover(1, ALL);
        stage.boot(1, 2);
        stage.leaderOf(1, 2);
        stage.peer(3).wipe();
        stage.boot(3);
        restartWith(stage.peer(1).ensemble(), 1, 2);
        // ZooKeeper passes a list on without having its data.
        stage.peer(2)
                .hear(
                        3,
                        Notification.of(
                                PeerState.LOOKING,
                                new Vote(3, -1, 0),
                                1,
                                EnsembleText.write(stage.peer(3).ensemble())));
        stage.pass(5_000);
        assertThat(stage.peer(2).ensemble().voters()).isEqualTo(ALL);
    }

    @Test
    void aMemberListVersionedByALaterLeaderIsNotMistakenForAnotherRecovery() throws IOException {
        loseDynamicEnsemble();
        recover(1, ALL);
        requireAllRecovered();
        peers.forEach(SimPeer::crash);
        restartWith(stage.peer(1).ensemble().withVersion(0), 2, 3);
        stage.leaderOf(2, 3);
        requireAllRecovered();
    }

    @Test
    void aJoinEndsARecoveryThatTheOldEnsembleDidNotNeed() throws IOException {
        loseEnsemble();
        disaster.recoverInVain(stage.peer(1), ALL, 9_000);
        stage.boot(2, 3);
        disaster.tryLock(stage.leaderOf(2, 3));
        assertThat(join(1, 2, true)).isTrue();
        requireAllRecovered();
    }

    @Test
    void aLearnerLeavesAMasterOfAnotherRecovery() throws IOException {
        recoverWithOneVoter();
        SimPeer observer = stage.peer(2);
        restartWith(observer.ensemble(), 2);
        stage.await("the election", () -> observer.replicaRole() instanceof Discovering);
        int other = observer.replica().historyReport().recovery().fingerprint() + 1;
        byte[] info = new LeaderInfo(true, null, true, other).toBytes();
        observer.linked(9_999, 1);
        observer.receive(9_999, QuorumPacket.of(PacketType.LEADER_INFO, Zxid.of(9_000, 0), info), null);

        assertThat(stage.simulation().trace().tail()).contains("has the data of another recovery");
    }

    @Test
    void twoLeadersDetectEachOthersEnsembleUntilOneEnsembleStops() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L));
        stage.isolate(1);
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        restartWith(stage.peer(1).ensemble(), 1);
        stage.pass(1_000);
        stage.mend();
        stage.pass(60_000);
        assertThat(otherHistories(1))
                .containsExactly(new OtherHistories.Server(2, 0, true), new OtherHistories.Server(3, 0, true));
        assertThat(otherHistories(3)).singleElement().matches(OtherHistories.Server::serves);
        peers.subList(1, 3).forEach(SimPeer::crash);
        stage.pass(30_000);
        assertThat(otherHistories(1)).isEmpty();
    }
}
