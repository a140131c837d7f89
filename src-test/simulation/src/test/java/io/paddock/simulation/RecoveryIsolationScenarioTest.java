package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Zxid;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A recovered server stays isolated from servers with the old data or another member list. */
class RecoveryIsolationScenarioTest extends RecoveryFixture {

    @Test
    void servingServersIgnoreARecoveryOfferFromAnotherEnsemble() throws IOException {
        start(3, 0, 1);
        String offer = "#recovered 5000 offered\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nversion=0";
        stage.peer(2).hear(1, Notification.of(PeerState.LOOKING, new Vote(1, Zxid.of(5_000, 0), 5_001), 1, offer));
        stage.pass(100);
        assertThat(peers).allMatch(SimPeer::serves);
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

    /** An old server that is a quorum alone wins every election at once. Its epochs must not climb to that of the recovery. */
    @Test
    void aSoleVoterThatLearnsOfARecoveryWhileItStartsLeadsNoMore() throws IOException {
        recoverWithoutTheSoleVoter();
        SimPeer old = stage.peer(1);
        long epoch = old.acceptedEpochOnDisk();
        old.boot();
        Vote recovered = new Vote(2, stage.peer(2).durable().zxid, stage.peer(2).currentEpochOnDisk());
        String comment =
                "#recovered " + stage.peer(2).replica().recovery().state().recoveredEpoch() + "\n#stamp "
                        + stage.peer(2).replica().recovery().state().id().stamp() + "\n";
        old.hear(2, Notification.of(PeerState.LOOKING, recovered, 1, comment + EnsembleText.write(USUAL)));
        assertThat(old.replica().recovery().isSuperseded()).isTrue();
        stage.pass(3_000);
        assertThat(old.acceptedEpochOnDisk()).isLessThanOrEqualTo(epoch + 1);
        assertThat(old.serves()).isFalse();
        assertThat(join(1, 2, true)).isTrue();
        requireAllRecovered();
    }

    /** Server 1 is down, and is the only voter of its list. Servers 2 and 3 serve a later recovery. */
    private void recoverWithoutTheSoleVoter() throws IOException {
        recoverWithOneVoter();
        stage.pass(100);
        peers.forEach(SimPeer::crash);
        recover(2, ALL);
        stage.boot(2);
        join(3, 2, false);
        stage.boot(3);
        disaster.requireRecovered(peers.subList(1, 3));
    }

    @Test
    void aRecoveredLeaderRefusesAnOldServerBeforeSendingItsEpoch() throws IOException {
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
}
