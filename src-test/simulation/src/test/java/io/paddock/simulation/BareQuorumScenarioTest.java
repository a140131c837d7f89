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
    void aSlowSynchronizationContinuesWhileAnotherVoterLooks() {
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
    void aLeaderDoesNotWaitForAPromiseThatCannotCome() {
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
