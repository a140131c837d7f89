package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Synchronizing;
import org.junit.jupiter.api.Test;

/** One of three servers fails between an election and service, with the shipped limits (H17, L10). */
class BareQuorumScenarioTest {

    private static final long ELECTION_MS = 5_000;

    private final Stage stage = new Stage(3, 0, ServerOptions.SHIPPED.zab());

    @Test
    void aVoterLeavesALeaderThatHangsInDiscovery() {
        elect3With2();
        stage.peer(3).pause(60_000);
        stage.await("discovery", () -> stage.peer(2).replicaRole() instanceof Discovering);
        requireServiceWithServer1(2);
    }

    @Test
    void aVoterLeavesALeaderThatHangsInSynchronization() {
        elect3With2();
        awaitSynchronizationOf2();
        stage.peer(3).pause(60_000);
        requireServiceWithServer1(2);
    }

    @Test
    void aLeaderDoesNotWaitForAVoterThatHangsAfterItsVote() {
        stage.simulation().world().network().block(2, 3);
        elect3With2();
        stage.peer(2).pause(60_000);
        requireServiceWithServer1(3);
    }

    @Test
    void votersThatAllWaitForAHungLeaderElectAnother() {
        stage.boot(1);
        elect3With2();
        stage.peer(3).pause(60_000);
        requireServiceWithServer1(2);
    }

    /** No voter is looking, so only the silence shows that the leader hangs. */
    @Test
    void votersThatAllSynchronizeWithAHungLeaderElectAnother() {
        stage.simulation().world().network().lengthen(20);
        stage.boot(1);
        elect3With2();
        awaitSynchronizationOf2();
        stage.peer(3).storage().hangUntil(stage.nowMs() + 60_000);
        stage.pass(500);
        assertThat(stage.peer(1).replicaRole()).isInstanceOf(Synchronizing.class);
        assertThat(stage.peer(2).replicaRole()).isInstanceOf(Synchronizing.class);
        stage.peer(3).pause(60_000);
        requireServiceWithServer1(2);
    }

    /** The follower leaves only together with a quorum, so the joining voter must not wait until the follower is looking. */
    @Test
    void aFollowerAndAJoiningVoterReplaceAHungLeader() {
        stage.boot(1, 3);
        stage.leaderOf(1, 3);
        stage.boot(2);
        awaitSynchronizationOf2();
        stage.peer(2).storage().hangUntil(stage.nowMs() + 2_100);
        stage.pass(2_000); // The last vote of server 2 becomes too old to count.
        assertThat(stage.peer(2).replicaRole()).isInstanceOf(Synchronizing.class);
        stage.peer(3).pause(60_000);
        requireServiceWithServer1(2);
    }

    @Test
    void votersReplaceAnAppointedSuccessorThatHangs() {
        stage.boot(1, 2, 3);
        SimPeer leader = stage.leaderOf(1, 2, 3);
        leader.deliver(() -> leader.replica().participation().transferLeadership(2));
        stage.await("server 2 takes over", () -> stage.peer(2).replicaRole() instanceof Establishing);
        stage.peer(2).pause(60_000);
        requireServiceWithServer1(3);
    }

    @Test
    void aVoterWaitsForAnAppointedSuccessorThatEveryQuorumNeeds() {
        stage.boot(1, 2, 3);
        SimPeer leader = stage.leaderOf(1, 2, 3);
        stage.peer(1).kill("test");
        leader.reachable(1, false); // The election connection has closed.
        stage.pass(5_000);
        leader.deliver(() -> leader.replica().participation().transferLeadership(2));
        stage.await("server 2 takes over", () -> stage.peer(2).replicaRole() instanceof Establishing);
        stage.peer(2).pause(6_000);
        assertThat(stage.leaderOf(2, 3).sid()).isEqualTo(2);
    }

    @Test
    void anElectedLeaderThatLosesItsVotersJoinsItsSuccessor() {
        stage.simulation().world().network().lengthen(20);
        stage.boot(1, 2, 3);
        awaitSynchronizationOf2();
        stage.isolate(3);
        stage.isolate(2);
        stage.pass(4_500);
        stage.mend();
        stage.pass(3_500);
        assertThat(stage.simulation().peers().values()).allMatch(SimPeer::serves);
    }

    @Test
    void aVoterWaitsForASlowSynchronizationWithAnEstablishedLeader() {
        stage.boot(1, 3);
        stage.leaderOf(1, 3);
        stage.boot(2);
        awaitSynchronizationOf2();
        EnsembleRole synchronizing = stage.peer(2).replicaRole();
        stage.simulation().world().network().cut(3, 2);
        stage.pass(9_000);
        assertThat(stage.peer(2).replicaRole()).isSameAs(synchronizing);
    }

    /** The leader sends nothing while it waits for a promise, so it does not notice that the connection is dead. */
    @Test
    void aLeaderDoesNotWaitOnTheOldConnectionOfARestartedVoter() {
        elect3With2();
        stage.peer(2).storage().hangUntil(stage.nowMs() + 600);
        stage.pass(500);
        assertThat(stage.peer(3).acceptedEpochOnDisk()).isEqualTo(1);
        assertThat(stage.peer(2).replicaRole()).isInstanceOf(Discovering.class);
        stage.peer(2).vanish();
        stage.boot(2);
        stage.pass(ELECTION_MS);
        assertThat(stage.peer(2).serves()).as(stage.simulation().trace().tail()).isTrue();
    }

    /** Each new election connection repeats the sender's last vote. */
    @Test
    void oldVotesOfAVoterThatMakesProgressDoNotEndALeadership() {
        Stranger voter = stage.stranger(2);
        stage.boot(3);
        stage.await("server 3 is elected", stage.peer(3)::listens);
        EnsembleRole elected = stage.peer(3).replicaRole();
        voter.awaitsEpochOf(stage, 3, 0);
        stage.pass(1_500);
        voter.looks(3, 0, 0);
        stage.pass(300);
        voter.promises(0, 0);
        stage.pass(300);
        voter.looks(3, 0, 0);
        stage.pass(300);
        assertThat(stage.peer(3).replicaRole()).isSameAs(elected);
    }

    @Test
    void aLeaderIsEstablishedAlthoughEveryEpochWriteTakesSeconds() {
        stage.boot(1, 2, 3);
        for (int i = 0; i < 8 && !stage.peer(1).serves(); i++) {
            stage.simulation().peers().values().forEach(peer -> peer.storage().hangUntil(stage.nowMs() + 6_000));
            stage.pass(6_021);
        }
        assertThat(stage.peer(1).serves()).isTrue();
    }

    /** Server 1 keeps looking, because it cannot reach the leader. */
    @Test
    void aSlowSynchronizationContinuesWhileAnotherVoterIsLooking() {
        elect3With2();
        awaitSynchronizationOf2();
        EnsembleRole synchronizing = stage.peer(2).replicaRole();
        stage.peer(2).storage().hangUntil(stage.nowMs() + 10_000);
        stage.simulation().world().network().block(1, 3);
        stage.boot(1);
        stage.pass(9_000);
        assertThat(stage.peer(2).replicaRole()).isSameAs(synchronizing);
        assertThat(stage.leaderOf(2, 3).currentEpochOnDisk()).isEqualTo(1);
    }

    /** Server 2 has written its promise, and its ACKEPOCH is lost. It cannot promise that epoch again. */
    @Test
    void aLeaderDoesNotWaitForAVoterWhoseAckEpochWasLost() {
        elect3With2();
        awaitSynchronizationOf2();
        stage.simulation().world().network().breakLinksOf(2);
        Stranger voter = replaceServer2();
        voter.introduces(1);
        stage.pass(100);
        voter.promises(0, -1);
        EnsembleRole first = stage.peer(3).replicaRole();
        stage.pass(2_000);
        assertThat(stage.peer(3).replicaRole()).isNotSameAs(first);
    }

    private Stranger replaceServer2() {
        stage.peer(2).kill("test");
        Stranger voter = stage.stranger(2);
        voter.dial(3);
        stage.await("the voter is connected", voter::isLinked);
        return voter;
    }

    private void elect3With2() {
        stage.boot(2, 3);
        stage.await("server 3 is elected", () -> stage.peer(3).replicaRole() instanceof Establishing);
    }

    private void awaitSynchronizationOf2() {
        stage.await("synchronization", () -> stage.peer(2).replicaRole() instanceof Synchronizing);
    }

    private void requireServiceWithServer1(long other) {
        stage.boot(1);
        stage.pass(ELECTION_MS);
        assertThat(stage.peer(1).serves() && stage.peer(other).serves())
                .as(stage.simulation().trace().tail())
                .isTrue();
    }
}
