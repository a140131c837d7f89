package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.OpCode;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.storage.SimDisk;
import io.paddock.server.storage.recovery.VotersFile;
import io.paddock.server.tree.Tree;
import io.paddock.server.zab.history.RecoveryProgress;
import io.paddock.server.zab.wire.RecordedVoters;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When the guard of the voters ends, and that it stays ended. */
class RecoveryEndScenarioTest extends RecoveryFixture {

    private static final RecoveryProgress AWAITS_ALL = new RecoveryProgress(false, ALL);

    @Test
    void anEnsembleShrinksWithoutAnOutageOnceAllUsualVotersHaveServed() throws IOException {
        List<Long> four = List.of(1L, 2L, 3L, 4L);
        start(4, 0, 1);
        peers.forEach(SimPeer::crash);
        recover(1, four);
        stage.boot(1, 2, 3);
        disaster.requireRecovered(peers.subList(0, 3));
        stage.pass(1_000);
        assertThat(progress(1)).isEqualTo(new RecoveryProgress(false, four));

        requireAllRecovered();
        disaster.requireEnded(peers);

        peers.forEach(SimPeer::crash);
        restartWith(USUAL, 2, 3);
        disaster.requireRecovered(peers.subList(1, 3));
    }

    @Test
    void aRepeatedRecoveryInheritsTheUsualVoters() throws IOException {
        recoverWithOneVoter();
        peers.forEach(SimPeer::crash);
        recover(1, List.of(1L));
        recover(1, List.of(1L));
        requireAllRecovered();
        stage.pass(500);

        requireGuardedAgainstTheUsualList();
        assertThat(progress(2)).isEqualTo(AWAITS_ALL);
        restartWith(USUAL, 1);
        disaster.requireEnded(peers);
    }

    @Test
    void aFollowerThatStillHasTheRecoveredListDelaysTheEndOfTheRecovery() throws IOException {
        Ensemble usual = Members.majority(4, 0);
        start(4, 0, 1);
        peers.forEach(SimPeer::crash);
        recover(1, ALL);
        restartWith(stage.peer(1).ensemble(), 1, 2, 3, 4);
        requireAllRecovered();
        stage.peer(3).crash();
        stage.peer(4).crash();
        restartWith(stage.peer(1).ensemble(), 1, 2);
        assertThat(disaster.tryLock(stage.leaderOf(1, 2))).isPositive();
        restartWith(usual, 1, 2, 4);
        assertThat(stage.leaderOf(1, 2, 4).sid()).isLessThan(3);
        requireAllRecovered();
        stage.pass(1_000);
        assertThat(peers).noneMatch(peer -> progress(peer.sid()).hasEnded());

        restartWith(usual, 3);
        disaster.requireEnded(peers);
    }

    @Test
    void aReconfigToTheUsualVotersEndsTheRecovery() throws IOException {
        loseDynamicEnsemble();
        recover(1, List.of(1L, 2L));
        stage.boot(1, 2);
        assertThat(join(3, 1, false)).isTrue();
        requireAllRecovered();
        assertThat(progress(3)).isEqualTo(AWAITS_ALL);

        Reconfig promotion = new Reconfig(Members.line(3, true), null, null, -1);
        stage.done(stage.session(stage.peer(1)).send(OpCode.RECONFIG, promotion, MembersScenarioTest.SUPER));

        disaster.requireEnded(peers);
    }

    /** A returning server's list would have the higher version. It would spread, and only the guard keeps its voters from leading alone. */
    @Test
    void aDynamicListFromBeforeTheRecoveryDoesNotEndIt() throws IOException {
        loseDynamicEnsemble();
        Ensemble before = stage.peer(1).ensemble();
        recover(1, List.of(1L));
        stage.boot(1);
        assertThat(join(2, 1, false)).isTrue();
        assertThat(join(3, 1, false)).isTrue();
        requireAllRecovered();

        peers.forEach(SimPeer::crash);
        restartWith(before, 1, 2, 3);
        requireAllRecovered();
        stage.pass(5_000);

        assertThat(peers).allMatch(peer -> peer.ensemble().version() == before.version());
        assertThat(peers).noneMatch(peer -> progress(peer.sid()).hasEnded());
    }

    @Test
    void theEndCommandOnOneServerEndsTheRecoveryOnAllServers() throws IOException {
        recoverWithOneVoter();
        for (int step = 0; !disaster.end(stage.peer(3), false, step); step++) {
            assertThat(stage.peer(3).storage().recordedVoters()).isNotEqualTo(RecordedVoters.NONE);
        }
        requireAllRecovered();
        disaster.requireEnded(peers);
    }

    @Test
    void theEndCommandRefusesAnUnusedRecoveryAndAnUnfinishedMemberListChange() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L));
        assertThatThrownBy(() -> end(1)).hasMessageContaining("has had no leader since");
        assertThatThrownBy(() -> end(2)).hasMessageContaining("has no recovered data");

        recoverWithOneVoter();
        restartWith(USUAL, 2);
        assertThat(end(2)).isFalse();
    }

    @Test
    void serversWithAnotherListStayGuardedAfterTheRecoveryEnds() throws IOException {
        Ensemble recovered = recoverWithOneVoter();
        restartWith(USUAL, 2, 3);
        assertThat(end(1)).isTrue();
        requireAllRecovered();
        stage.pass(500);

        requireGuardedAgainstTheUsualList();
        restartWith(recovered, 2, 3);
        disaster.requireEnded(peers);
    }

    /** With the survivor's list, servers 1, 4 and 5 would be one quorum, and servers 2 and 3 another. */
    @Test
    void aJoinTakesNoOutdatedListFromAServerThatHasMissedTheEnd() throws IOException {
        start(3, 2, 1);
        Ensemble usual = stage.peer(1).ensemble();
        peers.forEach(SimPeer::crash);
        recover(4, List.of(1L, 2L, 4L, 5L));
        restartWith(stage.peer(4).ensemble(), 1, 2, 3, 4, 5);
        requireAllRecovered();
        peers.forEach(SimPeer::crash);
        restartWith(usual, 1, 2, 3);
        disaster.requireEnded(peers.subList(0, 3));
        stage.boot(4);
        stage.pass(1_000);
        assertThat(progress(4).hasEnded()).isFalse();

        assertThat(join(1, 4, false)).isFalse();

        assertThat(stage.peer(1).ensemble()).isEqualTo(usual);
        stage.boot(1);
        assertThat(join(4, 1, false)).isTrue();
        assertThat(join(5, 1, false)).isTrue();
        requireAllRecovered();
        disaster.requireEnded(peers);
    }

    @Test
    void anOldServerThatRejoinsAfterTheRecoveryEndsFetchesTheRecoveredData() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        stage.boot(1, 2);
        disaster.requireRecovered(peers.subList(0, 2));
        assertThat(end(2)).isTrue();
        stage.boot(2);
        disaster.requireEnded(peers.subList(0, 2));

        stage.peer(1).crash();
        stage.peer(2).crash();
        requireNoLeaderAmong(3, 2);

        requireAllRecovered();
        disaster.requireEnded(peers);
    }

    /** Release 1.2.0 leaves such a record, and so does a copy from before the end. */
    @Test
    void aStaleVotersFileDoesNotReviveTheGuardEvenOnTheLeader() throws IOException {
        int recovery = recoverAndEnd();
        peers.forEach(SimPeer::crash);
        deleteEnd(3, recovery);
        for (SimPeer peer : peers) {
            new VotersFile(peer.storage().disk(), SimStorage.DIRECTORY, recovery)
                    .write(new RecordedVoters(recovery, List.of(Members.majority(1, 2))));
        }

        stage.boot(2, 3);

        assertThat(stage.leaderOf(2, 3).sid()).isEqualTo(3);
        requireAllRecovered();
        disaster.requireEnded(peers);
    }

    @Test
    void aNewServerGetsNoVotersFileAfterTheRecoveryEnds() throws IOException {
        recoverAndEnd();
        stage.peer(2).wipe();
        stage.boot(2);
        stage.await("the new server", () -> {
            assertThat(stage.peer(2).storage().hasVotersFile()).isFalse();
            return stage.peer(2).serves();
        });
        disaster.requireEnded(peers);
    }

    @Test
    void aLaterRecoveryIsGuardedAgain() throws IOException {
        recoverAndEnd();
        peers.forEach(SimPeer::crash);
        recover(1, List.of(1L));
        restartWith(stage.peer(1).ensemble(), 1, 2, 3);
        requireAllRecovered();

        requireGuardedAgainstTheUsualList();
        restartWith(USUAL, 1);
        disaster.requireEnded(peers);
    }

    @Test
    void aLeaderThatHasLostItsRecordKeepsTheGuard() throws IOException {
        recoverWithOneVoter();
        peers.forEach(SimPeer::crash);
        delete(1, "paddock.voters-" + stage.peer(1).storage().recordedVoters().recovery());
        requireAllRecovered();

        assertThat(progress(2)).isEqualTo(AWAITS_ALL);
        assertThat(progress(1).hasEnded()).isFalse();
        requireGuardedAgainstTheUsualList();
    }

    @Test
    void aRestoreOfAllServersLeavesNoVoterGuard() throws IOException {
        recoverWithOneVoter();
        backup = stage.peer(1).process().snapshotOfTree();
        peers.forEach(SimPeer::crash);
        for (SimPeer peer : peers) {
            disaster.restore(peer, backup, Disaster.NO_CRASH);
        }
        // The witness knows of no restore, and needs the former voter's promise in the next election.
        restartWith(USUAL, 1, 3);
        stage.leaderOf(1, 3);
        restartWith(USUAL, 2);
        requireAllRecovered();

        assertThat(peers).noneMatch(peer -> peer.storage().hasVotersFile());
        assertThat(progress(1)).isEqualTo(RecoveryProgress.ENDED);
    }

    @Test
    void anAdminRestoreNeitherEndsNorRevivesTheGuard() throws IOException {
        for (boolean hasEnded : List.of(false, true)) {
            start(1, 0, 1);
            SimPeer server = stage.peer(1);
            server.crash();
            recover(1, List.of(1L)); // Its usual voters are unknown, so it does not end by itself.
            requireAllRecovered();
            assertThat(hasEnded && end(1)).isEqualTo(hasEnded);
            requireAllRecovered();
            RecordedVoters before = server.storage().recordedVoters();
            Tree given = Disaster.treeOf(backup);

            server.deliver(() -> server.process().restore(given));
            stage.leaderOf(1).crash();
            stage.boot(1);

            RecordedVoters after = stage.leaderOf(1).storage().recordedVoters();
            assertThat(after.recovery()).isNotIn(0, before.recovery());
            assertThat(after.hasEnded()).isEqualTo(hasEnded);
        }
    }

    /** Returns the recovery's fingerprint. */
    private int recoverAndEnd() throws IOException {
        loseEnsemble();
        recover(1, ALL);
        requireAllRecovered();
        disaster.requireEnded(peers);
        stage.pass(500);
        return stage.peer(1).storage().recordedVoters().recovery();
    }

    /** Server 1 is the only voter. */
    private void requireGuardedAgainstTheUsualList() {
        stage.isolate(1);
        restartWith(USUAL, 2, 3);
        stage.pass(5_000);
        assertThat(peers.subList(1, 3)).noneMatch(SimPeer::serves);
        stage.mend();
    }

    private boolean end(long sid) throws IOException {
        return disaster.end(stage.peer(sid), false, Disaster.NO_CRASH);
    }

    private void deleteEnd(long sid, int recovery) throws IOException {
        delete(sid, "paddock.ended-" + recovery);
    }

    private void delete(long sid, String name) throws IOException {
        SimDisk disk = stage.peer(sid).storage().disk();
        disk.delete(SimStorage.DIRECTORY.resolve(name));
        disk.forceDirectory(SimStorage.DIRECTORY);
    }

    private RecoveryProgress progress(long sid) {
        return stage.peer(sid).replica().historyReport().progress();
    }
}
