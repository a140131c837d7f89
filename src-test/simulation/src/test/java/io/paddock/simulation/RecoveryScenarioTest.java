package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Zxid;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.history.EpochMargin;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code paddock recover}: how the recovered data spreads, and how old servers are kept out. */
class RecoveryScenarioTest extends RecoveryFixture {

    @Test
    void aRecoveryCanBeRepeatedAfterACrashAtEveryStep() throws IOException {
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            loseEnsemble();
            finished = disaster.recover(stage.peer(1), ALL, List.of(), step);
            stage.boot(1);
            stage.pass(100);
            stage.peer(1).crash();
            recover(1, ALL);
            requireAllRecovered();
        }
    }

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
    void copiesElectNoLeaderWhileTheSurvivorMayStillOffer() throws IOException {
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
    void anOfferFromAnotherEnsembleEndsNoRole() throws IOException {
        start(3, 0, 1);
        String offer = "#recovered 5000 offered\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nversion=0";
        stage.peer(2).hear(1, Notification.of(PeerState.LOOKING, new Vote(1, Zxid.of(5_000, 0), 5_001), 1, offer));
        stage.pass(100);
        assertThat(peers).allMatch(SimPeer::serves);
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
    void serversWithTheOldListDoNotFetchTheSnapshot() throws IOException {
        start(3, 2, 1);
        peers.forEach(SimPeer::crash);
        recover(5, List.of(1L, 2L, 3L, 4L, 5L));
        stage.boot(1, 2, 5);
        stage.pass(5_000);
        assertThat(peers.subList(0, 2)).noneMatch(disaster::isRecovered);
    }

    @Test
    void aVoterWithTheOldListJoinsNoRecoveredLeader() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L, 2L));
        stage.peer(2).edit(stage.peer(1).ensemble());
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2);
        stage.pass(5_000);
        assertThat(disaster.isRecovered(stage.peer(3))).isFalse();
    }

    @Test
    void anOldServerThatMissesTheNewsIsNotToldTheEpoch() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        stage.boot(1, 2);
        SimPeer leader = stage.leaderOf(1, 2);
        byte[] zooKeeper = new LearnerInfo(3, LearnerInfo.PROTOCOL_VERSION, 0).toBytes();
        leader.linked(9_999, -1);
        leader.receive(9_999, QuorumPacket.of(PacketType.FOLLOWER_INFO, Zxid.of(258, 0), zooKeeper), null);
        assertThat(stage.simulation().trace().tail()).contains("server 3 has data from before the recovery");
    }

    @Test
    void aRecoveredServerConnectsToNoOldLeader() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        stage.boot(1);
        Vote old = new Vote(3, Zxid.of(258, 2), 258);
        stage.peer(1).hear(2, Notification.of(PeerState.FOLLOWING, old, 7, null));
        stage.peer(1).hear(3, Notification.of(PeerState.LEADING, old, 7, null));
        assertThat(stage.peer(1).replicaRole()).isInstanceOf(Looking.class);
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
    void aSnapshotWithoutTheRecoveryReplacesNoFile() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        stage.boot(1);
        List<String> files = stage.peer(1).storage().files();
        stage.peer(1).storage().saveSnapshot(Zxid.of(100_000, 0), backup, false);
        assertThatThrownBy(() -> stage.pass(100))
                .hasMessageContaining("does not descend from the recovery")
                .hasMessageContaining("has missed a restore, run paddock recover --join --discard");
        assertThat(stage.peer(1).storage().files()).isEqualTo(files);
    }

    @Test
    void aLeaderOrNewerDataForbidsARecovery() throws IOException {
        loseEnsemble();
        stage.boot(2);
        List<SimPeer> reachable = List.of(stage.peer(2));
        assertThatThrownBy(() -> disaster.recover(stage.peer(1), ALL, reachable, Disaster.NO_CRASH))
                .hasMessageContaining("newer data on p2");
        stage.boot(3);
        stage.leaderOf(2, 3);
        assertThatThrownBy(() -> disaster.recover(stage.peer(1), ALL, reachable, Disaster.NO_CRASH))
                .hasMessageContaining("still has a leader");
    }

    @Test
    void aSecondRecoveryPassesOneThatItCannotSee() throws IOException {
        start(3, 0, 1);
        peers.forEach(SimPeer::crash);
        stage.pass(60_000);
        recover(1, List.of(1L));
        stage.boot(1);
        disaster.requireRecovered(peers.subList(0, 1));
        stage.peer(1).crash();
        stage.pass(10_000);
        recover(2, ALL);
        stage.boot(2);
        assertThat(join(1, 2, false))
                .as("server 1 has served writes that server 2 never saw")
                .isFalse();
        assertThat(join(1, 2, true)).isTrue();
        requireAllRecovered();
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
