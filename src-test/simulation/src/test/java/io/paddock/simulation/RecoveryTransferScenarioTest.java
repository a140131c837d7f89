package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.zab.history.EpochMargin;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** How the other servers fetch the recovered data and form a quorum with the survivor. */
class RecoveryTransferScenarioTest extends RecoveryFixture {

    @Test
    void aJoiningServerMayCrashAtEveryStep() throws IOException {
        for (int step = 0; step < 60; step++) {
            loseEnsemble();
            recover(1, ALL);
            if (step % 2 == 0) {
                stage.peer(2).wipe();
            }
            stage.boot(1, 2);
            stage.peer(2).storage().losePowerAfter(step / 2);
            stage.pass(400);
            peers.forEach(SimPeer::crash);
            stage.boot(2, 3);
            stage.pass(1_000);
            disaster.requireEpochContained();
            stage.peer(3).crash(); // An old majority that serves newer data would refuse the recovery.
            stage.await("the loss of the old quorum", () -> !stage.peer(2).serves());
            stage.boot(1);
            disaster.requireRecovered(peers.subList(0, 2));
            requireAllRecovered();
        }
    }

    @Test
    void emptyVotersFetchTheRecoveredSnapshot() throws IOException {
        loseEnsemble();
        stage.peer(2).wipe();
        stage.peer(3).wipe();
        stage.peer(3).storage().initialize();
        recover(1, ALL);
        requireAllRecovered();
    }

    @Test
    void aStaleCopyAndALostDiskFormNoQuorum() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        fetchOnly(3);
        stage.boot(1, 2);
        stage.done(stage.session(stage.leaderOf(1, 2)).create("/kept"));
        peers.forEach(SimPeer::crash);
        stage.peer(2).wipe();
        stage.boot(2, 3);
        stage.pass(5_000);
        assertThat(stage.peer(2).isBlank()).isTrue();
        requireAllRecovered();
        assertThat(peers).allMatch(peer -> stage.has(peer, "/kept"));
    }

    @Test
    void copiesElectNoLeaderWhileTheSurvivorMayStillOfferItsData() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        fetchOnly(2);
        fetchOnly(3);
        stage.boot(2, 3);
        stage.pass(5_000);
        assertThat(peers).noneMatch(SimPeer::serves);
        requireAllRecovered();
    }

    @Test
    void anOldMajorityYieldsAndKeepsItsFiles() throws IOException {
        start(3, 0, 1);
        stage.peer(1).crash();
        recover(1, ALL);
        requireAllRecovered();
        assertThat(stage.peer(2).storage().files()).contains("before-restore-1");
    }

    @Test
    void aServerThatKeptRunningEndsItsLocalSessions() throws IOException {
        scope = SessionScope.LOCAL_UNTIL_EPHEMERAL;
        start(3, 0, 1);
        Probe local = stage.session(stage.peer(2));
        stage.peer(1).crash();
        recover(1, ALL);
        requireAllRecovered();
        stage.await("the refusal", Probe.resume(local, stage.peer(2))::isRefused);
    }

    @Test
    void aNewVoterJoinsAtTheHighestEpoch() throws IOException {
        loseEnsemble();
        disaster.useEpoch(EpochMargin.EPOCH_MAX);
        recover(1, ALL);
        stage.boot(1, 2);
        stage.leaderOf(1, 2);
        restartWith(USUAL, 1, 2);
        stage.leaderOf(1, 2);
        stage.peer(3).wipe();
        stage.peer(3).storage().initialize();
        requireAllRecovered();
    }
}
