package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.recovery.OtherHistories;
import io.paddock.server.zab.Establishing;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A late or repeated recovery must not replace the writes that an ensemble has acknowledged since. */
class LateRecoveryScenarioTest extends RecoveryFixture {

    /** Server 1 is recovered twice and stays down. The others serve again. */
    private void serveAfterRecovery() throws IOException {
        disaster.recoverInVain(stage.peer(1), ALL, 5_000);
        disaster.recoverInVain(stage.peer(1), ALL, 10_000);
        stage.boot(2, 3);
        assertThat(disaster.tryLock(stage.leaderOf(2, 3))).isPositive();
    }

    @Test
    void aLateSurvivorReplacesNoServingEnsembleEvenIfItsClockIsAhead() throws IOException {
        loseEnsemble();
        stage.peer(1).clock().jumpWall(3_600_000);
        serveAfterRecovery();
        stage.boot(1);
        stage.pass(30_000);

        disaster.requireRecovered(peers.subList(1, 3));
        assertThat(otherHistories(1)).contains(new OtherHistories.Server(3, 0, true, true));
    }

    @Test
    void writesSinceARecoverySurviveARestartTogetherWithItsSurvivor() throws IOException {
        loseDynamicEnsemble();
        serveAfterRecovery();
        peers.forEach(SimPeer::crash);
        stage.boot(1, 2);
        stage.pass(30_000);
        stage.boot(3);

        disaster.requireRecovered(peers.subList(1, 3));
        assertThat(join(1, 2, false)).isFalse();
        assertThat(join(1, 2, true)).isTrue();
        requireAllRecovered();
    }

    /** Server 5 has a copy from survivor 4. Server 3 has served since the recovery. All are down. */
    private void copyALateRecovery() throws IOException {
        start(3, 2, 1);
        stage.peer(4).crash();
        recover(4, List.of(3L, 4L, 5L));
        stage.peer(5).wipe();
        stage.pass(100);
        disaster.tryLock(stage.peer(3));
        peers.forEach(SimPeer::crash);
        restartWith(stage.peer(4).ensemble(), 4, 5);
        stage.await("the transfer", stage.peer(5)::restores);
        stage.await("the end of the transfer", () -> !stage.peer(5).restores());
        peers.forEach(SimPeer::crash);
    }

    @Test
    void aSurvivorDoesNotLeadItsCopiesWhileAServerWithoutALeaderRefuses() throws IOException {
        copyALateRecovery();

        requireNoLeaderAmong(3, 4);
        requireNoLeaderAmong(5);
    }

    @Test
    void anElectedSurvivorResignsWhenARefusalArrives() throws IOException {
        copyALateRecovery();
        stage.boot(4, 5);
        stage.await("the election", () -> stage.peer(4).replicaRole() instanceof Establishing);
        stage.peer(5).crash();
        stage.boot(3);
        stage.await("the refusal", () -> !otherHistories(4).isEmpty());

        assertThat(stage.peer(4).replicaRole()).isNotInstanceOf(Establishing.class);
    }

    /** Release 1.1.0 leaves no record. */
    @Test
    void aRepeatedRecoveryIsRefusedAlthoughTheFirstLeftNoCutoff() throws IOException {
        loseEnsemble();
        serveAfterRecovery();
        deleteCutoff();
        disaster.recoverInVain(stage.peer(1), ALL, 20_000);
        stage.boot(1);
        stage.pass(5_000);

        assertThat(peers).filteredOn(SimPeer::serves).containsExactly(stage.peer(2), stage.peer(3));
        requireRefusalBesideOldServer();
    }

    @Test
    void theFirstRepeatedRecoveryWithoutACutoffDoesNotIgnoreARunningServer() throws IOException {
        loseEnsemble();
        serveAfterRecovery();
        deleteCutoff();
        requireRefusalBesideOldServer();
    }

    private void deleteCutoff() throws IOException {
        for (String name : stage.peer(1).storage().files()) {
            if (name.startsWith("paddock.voters")) {
                stage.peer(1).storage().disk().delete(SimStorage.DIRECTORY.resolve(name));
            }
        }
        stage.peer(1).storage().disk().forceDirectory(SimStorage.DIRECTORY);
    }

    private void requireRefusalBesideOldServer() {
        peers.forEach(SimPeer::crash);
        requireNoLeaderAmong(2);
        assertThatThrownBy(() -> disaster.recover(stage.peer(1), ALL, peers.subList(1, 2), Disaster.NO_CRASH))
                .hasMessageContaining("Cannot compare the data with p2")
                .hasMessageNotContaining("recover there");
    }

    @Test
    void repeatingARecoveryDiscardsNoLaterWrites() throws IOException {
        loseEnsemble();
        serveAfterRecovery();
        peers.forEach(SimPeer::crash);
        requireNoLeaderAmong(2);

        assertThatThrownBy(() -> disaster.recover(stage.peer(1), ALL, peers.subList(1, 2), Disaster.NO_CRASH))
                .hasMessageContaining("newer data on p2");
        disaster.recoverInVain(stage.peer(1), ALL, 20_000);
        requireNoLeaderAmong(1);
    }

    @Test
    void aReplacementMachineDoesNotPassTheRecoveredListOn() throws IOException {
        loseDynamicEnsemble();
        Ensemble old = stage.peer(3).ensemble();
        recover(1, ALL);
        stage.peer(2).wipe();
        stage.peer(2).edit(stage.peer(1).ensemble());
        requireNoLeaderAmong(2, 3);

        assertThat(stage.peer(3).ensemble()).isEqualTo(old);
    }

    @Test
    void aRefusedRecoveryGetsNoQuorumFromANewDisk() throws IOException {
        loseEnsemble();
        serveAfterRecovery();
        stage.boot(1);
        stage.pass(5_000);
        stage.peer(3).wipe();
        stage.boot(3);
        stage.pass(60_000);

        assertThat(stage.peer(3).isBlank()).isTrue();
        assertThat(peers).noneMatch(SimPeer::serves);
    }

    @Test
    void aJoinNeedsDiscardToGiveUpTheWritesSinceARecovery() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        stage.boot(2, 3);
        disaster.tryLock(stage.leaderOf(2, 3));
        disaster.giveUp();
        stage.boot(1);
        stage.pass(5_000);
        assertThat(join(2, 1, false)).isFalse();
        assertThat(join(2, 1, true)).isTrue();
        assertThat(join(3, 1, true)).isTrue();

        requireAllRecovered();
    }

    @Test
    void aRepeatedRecoveryReplacesAnEnsembleThatNewDisksHaveStarted() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        recover(1, ALL);
        for (SimPeer peer : peers.subList(1, 3)) {
            peer.wipe();
            peer.storage().initialize();
            peer.boot();
        }
        stage.session(stage.leaderOf(2, 3));

        requireAllRecovered();
    }
}
