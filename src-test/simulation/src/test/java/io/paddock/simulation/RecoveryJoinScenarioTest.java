package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.JoinFile;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Servers that have joined a recovery never return to the old history. */
class RecoveryJoinScenarioTest extends RecoveryFixture {

    /** Server 1 has been recovered with these voters. It runs, but only the operator's commands reach it. */
    private void recoverOutOfReach(List<Long> voters) throws IOException {
        peers.forEach(SimPeer::crash);
        recover(1, voters);
        stage.isolate(1);
        stage.boot(1);
    }

    @Test
    void joinedServersElectNoLeaderOnTheOldHistoryAfterACrashAtEveryStep() throws IOException {
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            start(3, 2, 1);
            recoverOutOfReach(List.of(1L, 4L, 5L));
            disaster.joinOnce(stage.peer(4), stage.peer(1), false, step);
            finished = disaster.joinOnce(stage.peer(5), stage.peer(1), false, step);
            requireNoLeaderAmong(4, 5);
        }
        stage.mend();
        disaster.requireRecovered(peers.subList(3, 5));
        assertThat(stage.peer(4).storage().files()).contains("before-restore-1").doesNotContain(JoinFile.NAME);
    }

    @Test
    void joinedServersWithNewDisksStartNoEmptyEnsemble() throws IOException {
        loseEnsemble();
        recoverOutOfReach(ALL);
        for (SimPeer peer : peers.subList(1, 3)) {
            peer.wipe();
            peer.storage().initialize();
            join(peer.sid(), 1, false);
        }
        requireNoLeaderAmong(2, 3);

        stage.mend();
        requireAllRecovered();
    }

    @Test
    void emptyMachinesStartNoEmptyEnsembleAfterACrashAtEveryStep() throws IOException {
        variant = Variant.USUAL; // Two of three new servers start without the third.
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            start(3, 0, 1);
            recoverOutOfReach(ALL);
            for (SimPeer peer : peers.subList(1, 3)) {
                peer.replaceMachine(USUAL);
                finished = disaster.joinOnce(peer, stage.peer(1), false, step);
            }
            requireNoLeaderAmong(2, 3);

            assertThat(join(2, 1, false) && join(3, 1, false)).isTrue();
            stage.mend();
            requireAllRecovered();
        }
    }

    /** The machine has the usual list, under which it would be a quorum with the old server 3. */
    @Test
    void anEmptyMachineGivesAnOldServerNoQuorumAfterACrashAtEveryStep() throws IOException {
        for (List<Long> voters : List.of(ALL, List.of(1L, 2L), List.of(1L))) {
            boolean finished = false;
            for (int step = 0; !finished; step++) {
                start(3, 0, 1);
                recoverOutOfReach(voters);
                replaceSecondMachine();
                finished = disaster.joinOnce(stage.peer(2), stage.peer(1), false, step);
                stage.peer(1).crash();
                requireNoLeaderAmong(2, 3);
            }
            stage.mend();
            stage.boot(1);
            assertThat(join(3, 1, false)).isTrue();
            requireAllRecovered();
        }
    }

    /** Only server 1 and the lost machine have acknowledged the last lock. */
    @Test
    void anEmptyMachineHelpsNoOutdatedServerToLeadAfterACrashAtEveryStep() throws IOException {
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            start(3, 0, 1);
            peers.forEach(SimPeer::crash);
            recover(1, ALL);
            requireAllRecovered();
            stage.peer(3).crash();
            assertThat(disaster.tryLock(stage.leaderOf(1, 2))).isPositive();
            replaceSecondMachine();
            finished = disaster.joinOnce(stage.peer(2), stage.peer(1), false, step);
            stage.peer(1).crash();
            requireNoLeaderAmong(2, 3);

            stage.boot(1);
            assertThat(join(2, 1, false)).isTrue();
            requireAllRecovered();
        }
    }

    /** Such a machine gets no marker that withholds its vote, so it must not start with the usual list. */
    @Test
    void anEmptyMachineThatEveryQuorumNeedsVotesOnlyForTheRecoveredData() throws IOException {
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            start(3, 0, 1);
            peers.forEach(SimPeer::crash);
            recover(1, List.of(1L, 2L));
            restartWith(stage.peer(1).ensemble(), 1, 2);
            disaster.requireRecovered(peers.subList(0, 2));
            replaceSecondMachine();
            finished = disaster.joinOnce(stage.peer(2), stage.peer(1), false, step);
            stage.peer(1).crash();
            requireNoLeaderAmong(2, 3);

            stage.boot(1);
            assertThat(join(2, 1, false) && join(3, 1, false)).isTrue();
            requireAllRecovered();
        }
    }

    /** Otherwise {@code db.autocreate=false} would withhold the vote that every leader needs. */
    @Test
    void onlyAnEmptyMachineThatEveryQuorumNeedsIsDeclaredNew() throws IOException {
        for (List<Long> voters : List.of(ALL, List.of(1L, 2L))) {
            loseEnsemble();
            recover(1, voters);
            restartWith(stage.peer(1).ensemble(), 1, 2, 3);
            requireAllRecovered();
            stage.peer(2).replaceMachine(USUAL);
            assertThat(join(2, 1, false)).isTrue();

            assertThat(stage.peer(2).storage().isInitialized()).isEqualTo(voters.size() == 2);
            requireAllRecovered();
        }
    }

    /** Server 2 gets the worst empty machine: {@code paddock init} has run there without an ID, so it would vote at once. */
    private void replaceSecondMachine() {
        stage.peer(2).replaceMachine(USUAL);
        stage.peer(2).storage().initialize();
    }

    @Test
    void aJoinedServerWithANewDiskWaitsUnderAnyList() throws IOException {
        start(3, 1, 1);
        recoverOutOfReach(List.of(1L, 4L));
        stage.peer(4).wipe();
        stage.boot(4);
        assertThat(join(4, 1, false)).isTrue();
        stage.configure(List.of(4L), List.of(4L));
        requireNoLeaderAmong(4);

        stage.mend();
        restartWith(stage.peer(1).ensemble(), 2, 3, 4);
        requireAllRecovered();
    }

    @Test
    void aServerThatCrashedBetweenALeadersSnapshotAndItsEpochIsNotTreatedAsAnUnusedCopy() throws IOException {
        loseEnsemble();
        disaster.recoverInVain(stage.peer(3), ALL, 9_000);
        recover(1, ALL);
        fetchOnly(2);
        long epoch = stage.peer(2).currentEpochOnDisk();
        new EpochFiles(stage.peer(2).storage().disk(), SimStorage.DIRECTORY).write(epoch + 2, epoch);
        requireNoLeaderAmong(2, 3);

        assertThat(join(2, 3, false)).isFalse();
        assertThat(disaster.isRecovered(stage.peer(2))).isTrue();
    }

    @Test
    void anEmptyVoterThatEveryQuorumNeedsVotesAfterAJoin() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L, 2L));
        restartWith(stage.peer(1).ensemble(), 1, 2, 3);
        requireAllRecovered();
        stage.peer(2).wipe();
        assertThat(join(2, 1, false)).isTrue();

        requireAllRecovered();
    }

    @Test
    void aJoinedServerCanReplaceALostSurvivor() throws IOException {
        loseEnsemble();
        disaster.useEpoch(90_000);
        recoverOutOfReach(ALL);
        join(2, 1, false);
        join(3, 1, false);
        stage.peer(1).wipe();
        stage.mend();
        disaster.useEpoch(0);
        recover(2, ALL);

        requireAllRecovered();
    }

    @Test
    void aSecondJoinUndoesAJoinToTheWrongServer() throws IOException {
        start(5, 0, 1);
        stage.peer(1).crash();
        disaster.recoverInVain(stage.peer(1), ALL, 9_000);
        stage.isolate(1);
        stage.boot(1);
        assertThat(join(2, 1, false)).isTrue();
        stage.leaderOf(3, 4, 5);
        assertThat(join(2, 3, false)).isTrue();
        stage.boot(2);

        disaster.requireRecovered(peers.subList(1, 5));
    }

    @Test
    void aNewDiskThatHasJoinedAServedRecoveryFetchesNoOther() throws IOException {
        recoverTwice(9_000);
        stage.peer(2).wipe();
        assertThat(join(2, 1, false)).isTrue();
        stage.peer(1).crash();

        requireNoLeaderAmong(2, 3);
    }

    /** Server 2 stops with the recovery's dynamic list and its old data. */
    private void adoptListOnly() throws IOException {
        loseDynamicEnsemble();
        recover(1, ALL);
        stage.boot(1, 2);
        stage.await(
                "the new list",
                () -> stage.peer(2).ensemble().equals(stage.peer(1).ensemble()));
        peers.forEach(SimPeer::crash);
        assertThat(disaster.isRecovered(stage.peer(2))).isFalse();
    }

    @Test
    void aServerWithOldDataNeitherVotesUnderAnAdoptedListNorSpreadsIt() throws IOException {
        adoptListOnly();
        Ensemble old = stage.peer(3).ensemble();
        requireNoLeaderAmong(2, 3);

        assertThat(stage.peer(3).ensemble()).isEqualTo(old);
        requireAllRecovered();
    }
}
