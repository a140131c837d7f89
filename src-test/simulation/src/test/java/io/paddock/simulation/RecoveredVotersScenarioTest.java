package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way back from the recovered voters to the usual member list. */
class RecoveredVotersScenarioTest extends RecoveryFixture {

    @Test
    void theUsualListElectsNoLeaderWithoutTheRecoveredVoters() throws IOException {
        recoverWithOneVoter();
        stage.isolate(1);
        restartWith(USUAL, 2, 3);
        assertThat(disaster.tryLock(stage.peer(1))).isPositive();
        stage.pass(10_000);
        assertThat(peers.subList(1, 3)).noneMatch(SimPeer::serves);
        stage.mend();
        restartWith(USUAL, 1);
        requireAllRecovered();
    }

    @Test
    void aRollingRestartWithTheUsualListEndsTheRecovery() throws IOException {
        recoverWithOneVoter();
        for (long sid = 3; sid > 0; sid--) {
            restartWith(USUAL, sid);
            requireAllRecovered();
        }
        peers.forEach(SimPeer::crash);
        stage.boot(2, 3);
        disaster.requireRecovered(peers.subList(1, 3));
    }

    @Test
    @Tag("long")
    void revertingToTheRecoveredListIsSafeAtEveryStepOfTheChangeToTheUsualList() throws IOException {
        for (int step = 0; step < 40; step++) {
            Ensemble recovered = recoverWithOneVoter();
            stage.peer(3).crash(); // The way back ends when all three have served.
            restartWith(USUAL, 1, 2);
            stage.peer(1).storage().losePowerAfter(step);
            stage.simulation().runUntil(1_000, () -> !stage.peer(1).isUp());
            stage.isolate(1);
            restartWith(recovered, 1);
            restartWith(USUAL, 3);
            stage.pass(5_000);
            peers.forEach(disaster::tryLock);
            stage.mend();
            restartWith(USUAL, 1);
            requireAllRecovered();
        }
    }

    @Test
    void theLeaderAndItsFollowersRecordTheUsualList() throws IOException {
        Ensemble recovered = recoverWithOneVoter();
        stage.isolate(1);
        disaster.tryLock(stage.peer(1));
        stage.peer(3).crash(); // With all three, the recovery would end.
        restartWith(USUAL, 1, 2);
        stage.mend();
        assertThat(stage.leaderOf(1, 2).sid()).isEqualTo(1);
        stage.isolate(1);
        restartWith(recovered, 1);
        restartWith(USUAL, 3);
        stage.pass(5_000);
        assertThat(stage.peer(1).serves()).isFalse();
        disaster.requireRecovered(peers.subList(1, 3));
    }

    @Test
    void aServerThatHasOnlyFetchedTheDataKnowsTheRecoveredVoters() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L));
        stage.boot(1);
        for (SimPeer peer : peers.subList(1, 3)) {
            restartWith(stage.peer(1).ensemble(), peer.sid());
            stage.await("the transfer", peer::restores);
            stage.await("the end of the transfer", () -> !peer.restores());
            peer.crash();
        }
        stage.isolate(1);
        restartWith(USUAL, 2, 3);
        stage.pass(5_000);
        assertThat(peers.subList(1, 3)).noneMatch(SimPeer::serves);
    }

    @Test
    void twoHalvesOfTheRecoveredVotersCannotMoveToDifferentLists() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L, 2L));
        restartWith(stage.peer(1).ensemble(), 1, 2, 3);
        requireAllRecovered();
        peers.forEach(SimPeer::crash);
        stage.configure(List.of(1L), List.of(1L));
        stage.isolate(1);
        stage.boot(1);
        restartWith(USUAL, 2, 3);
        stage.pass(5_000);
        assertThat(peers).filteredOn(SimPeer::serves).containsExactly(stage.peer(1));
    }

    /** Any two of the usual voters elect a leader, but only all three can end the list of six. Server 3 has the newest data. */
    @Test
    void theVotersThatTheRecordedListNeedsDoNotBackOffAlternately() throws IOException {
        for (int lateMs = 10_000; lateMs < 20_000; lateMs += 1_000) {
            start(3, 3, 1);
            peers.forEach(SimPeer::crash);
            recover(3, List.of(1L, 2L, 3L, 4L, 5L, 6L));
            for (SimPeer peer : peers) {
                peer.edit(stage.peer(3).ensemble());
            }
            requireAllRecovered();
            stage.peer(1).crash();
            stage.peer(2).crash();
            assertThat(disaster.tryLock(stage.leaderOf(3, 4, 5, 6))).isPositive();
            peers.forEach(SimPeer::crash);
            restartWith(Members.majority(3, 3), 1, 3);
            stage.pass(lateMs);

            restartWith(Members.majority(3, 3), 2);

            stage.simulation().expect("L2", 4_000, stage.peer(3)::serves, "the usual voters have no leader");
            disaster.requireRecovered(peers.subList(0, 3));
        }
    }

    @Test
    void aSecondRecoveryRestoresServiceIfTheRecordedVotersAreLost() throws IOException {
        recoverWithOneVoter();
        stage.await(
                "server 3 has every write",
                () -> stage.peer(3).durable().zxid == stage.peer(1).logged().zxid);
        stage.peer(1).crash();
        restartWith(USUAL, 2, 3);
        stage.pass(5_000);
        stage.peer(3).crash();
        disaster.recover(stage.peer(3), ALL, peers.subList(1, 2), Disaster.NO_CRASH);
        stage.boot(3);
        disaster.requireRecovered(peers.subList(1, 3));
    }
}
