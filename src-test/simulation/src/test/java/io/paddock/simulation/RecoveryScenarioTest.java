package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.common.Zxid;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.ensemble.EnsembleText;
import io.paddock.server.replica.OtherHistories;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.JoinFile;
import io.paddock.server.tree.Tree;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.Looking;
import io.paddock.server.zab.history.EpochMargin;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.LearnerInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.QuorumPacket;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code paddock recover} and the two kinds of restore (H52, H54, H55, S17, L2). */
class RecoveryScenarioTest {

    private static final Ensemble USUAL = Members.majority(3, 0);
    private static final List<Long> ALL = List.of(1L, 2L, 3L);

    private Stage stage;
    private Disaster disaster;
    private List<SimPeer> peers;
    private SimSnapshot backup;
    private SessionScope scope = SessionScope.GLOBAL;

    private void start(int voters, int observers, long epoch) throws IOException {
        stage = Stage.of(Members.majority(voters, observers), 0, Variant.WAITS_FOR_ALL_VOTERS);
        stage.simulation().world().workload().useSessionScope(scope);
        disaster = new Disaster(stage);
        peers = List.copyOf(stage.simulation().peers().values());
        for (SimPeer peer : peers) {
            new EpochFiles(peer.storage().disk(), SimStorage.DIRECTORY).write(epoch - 1, 0);
            peer.boot();
        }
        stage.leaderOf(LongStream.rangeClosed(1, peers.size()).toArray());
        assertThat(disaster.tryLock(stage.peer(1))).isPositive();
        stage.pass(100);
        backup = stage.peer(1).process().snapshotOfTree();
    }

    /** Server 1 and the backup stop in epoch 255. The others issue tokens in three later epochs. */
    private void loseEnsemble() throws IOException {
        start(3, 0, 255);
        for (int i = 0; i < 3; i++) {
            peers.forEach(SimPeer::crash);
            stage.boot(2, 3);
            assertThat(disaster.tryLock(stage.leaderOf(2, 3))).isPositive();
        }
        peers.forEach(SimPeer::crash);
    }

    private void recover(long survivor, List<Long> voters) throws IOException {
        disaster.recover(stage.peer(survivor), voters, List.of(), Disaster.NO_CRASH);
    }

    private void requireAllRecovered() {
        peers.forEach(SimPeer::boot);
        disaster.requireRecovered(peers);
    }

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

    /** Leaves that server stopped, with the snapshot of server 1 and no later epoch. */
    private void fetchOnly(long sid) {
        stage.boot(1, sid);
        stage.await("the transfer", stage.peer(sid)::restores);
        stage.await("the end of the transfer", () -> !stage.peer(sid).restores());
        peers.forEach(SimPeer::crash);
        assertThat(disaster.isRecovered(stage.peer(sid))).isTrue();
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

    /** Server 1 is recovered twice and stays down. The others serve again. */
    private void serveAfterRecovery() throws IOException {
        disaster.recoverInVain(stage.peer(1), ALL, 5_000);
        disaster.recoverInVain(stage.peer(1), ALL, 10_000);
        stage.boot(2, 3);
        assertThat(disaster.tryLock(stage.leaderOf(2, 3))).isPositive();
    }

    @Test
    void aLateSurvivorReplacesNoServingEnsembleWhateverItsClockSays() throws IOException {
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
        for (String name : stage.peer(1).storage().files()) {
            if (name.startsWith("paddock.voters")) {
                stage.peer(1).storage().disk().delete(SimStorage.DIRECTORY.resolve(name));
            }
        }
        stage.peer(1).storage().disk().forceDirectory(SimStorage.DIRECTORY);
        disaster.recoverInVain(stage.peer(1), ALL, 20_000);
        stage.boot(1);
        stage.pass(5_000);

        assertThat(peers).filteredOn(SimPeer::serves).containsExactly(stage.peer(2), stage.peer(3));
    }

    @Test
    void repeatingARecoveryGivesUpNoLaterWrites() throws IOException {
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

    /** Server 1 has been recovered with these voters. It runs, but only the operator's commands reach it. */
    private void recoverOutOfReach(List<Long> voters) throws IOException {
        peers.forEach(SimPeer::crash);
        recover(1, voters);
        stage.isolate(1);
        stage.boot(1);
    }

    private void requireNoLeaderAmong(long... sids) {
        stage.boot(sids);
        stage.pass(8_000);
        assertThat(peers).noneMatch(SimPeer::serves);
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
    void aServerThatCrashedBetweenALeadersSnapshotAndItsEpochIsNoUnusedCopy() throws IOException {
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
    void oldDataNeitherVotesUnderAnAdoptedListNorPassesItOn() throws IOException {
        adoptListOnly();
        Ensemble old = stage.peer(3).ensemble();
        requireNoLeaderAmong(2, 3);

        assertThat(stage.peer(3).ensemble()).isEqualTo(old);
        requireAllRecovered();
    }

    @Test
    void anObserverWithAHigherEpochThanTheRestoreItMissedNamesACureThatWorks() throws IOException {
        start(3, 1, 1);
        peers.forEach(SimPeer::crash);
        SimPeer missed = stage.peer(4);
        new EpochFiles(missed.storage().disk(), SimStorage.DIRECTORY).write(50_000, 50_000);
        disaster.restore(stage.peer(1), backup, Disaster.NO_CRASH);
        disaster.restore(stage.peer(2), backup, Disaster.NO_CRASH);
        stage.boot(1, 2);
        stage.leaderOf(1, 2);
        missed.boot();

        stage.await(
                "the advice",
                () -> missed.replicaRole() instanceof Looking looking
                        && looking.why()
                                .contains(
                                        "has missed a restore or a recovery, stop it and move its version-2 directories aside"));
        missed.wipe();
        requireAllRecovered();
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

    private boolean join(long sid, long source, boolean discard) throws IOException {
        return disaster.join(stage.peer(sid), stage.peer(source), discard, Disaster.NO_CRASH);
    }

    private void restartWith(Ensemble list, long... sids) {
        for (long sid : sids) {
            stage.peer(sid).kill("gets another zoo.cfg");
            stage.peer(sid).edit(list);
        }
        stage.boot(sids);
    }

    /** Server 1 is the only voter, and the others observe. Returns their list. */
    private Ensemble recoverWithOneVoter() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L));
        restartWith(stage.peer(1).ensemble(), 1, 2, 3);
        requireAllRecovered();
        return stage.peer(1).ensemble();
    }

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
    void theRecoveredListCannotReturnAtAnyMomentOfTheWayBack() throws IOException {
        for (int step = 0; step < 40; step++) {
            Ensemble recovered = recoverWithOneVoter();
            restartWith(USUAL, 1, 2, 3);
            stage.peer(1).storage().losePowerAfter(step);
            stage.simulation().runUntil(1_000, () -> !stage.peer(1).isUp());
            stage.isolate(1);
            restartWith(recovered, 1);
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
        restartWith(USUAL, 1, 2, 3);
        stage.mend();
        assertThat(stage.leaderOf(1, 2, 3).sid()).isEqualTo(1);
        stage.isolate(1);
        restartWith(recovered, 1);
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
    void votersThatTheRecordedListNeedsDoNotPauseInTurns() throws IOException {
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

    /** The first attempt on server 3 has that epoch. Servers 1 and 2 serve the second. */
    private void recoverTwice(long abandonedEpoch) throws IOException {
        loseEnsemble();
        stage.peer(3).clock().jumpWall(3_600_000); // Its cutoff must not be what protects the second.
        disaster.recoverInVain(stage.peer(3), ALL, abandonedEpoch);
        stage.peer(3).clock().jumpWall(0);
        recover(1, ALL);
        stage.boot(1, 2);
        disaster.requireRecovered(peers.subList(0, 2));
    }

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
    void anEmptyVoterThatHasHeardOfAServedRecoveryFetchesNoOther() throws IOException {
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

    private void loseDynamicEnsemble() {
        stage = Stage.ofChangingMembers(3, 1);
        disaster = new Disaster(stage);
        peers = ALL.stream().map(stage::peer).toList();
        stage.boot(1, 2, 3);
        disaster.tryLock(stage.leaderOf(1, 2, 3));
        stage.pass(100);
        peers.forEach(SimPeer::crash);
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
        // ZooKeeper and earlier releases pass a list on without having its data.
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
    void aListThatALaterLeaderHasNumberedIsNotFromAnotherRecovery() throws IOException {
        loseDynamicEnsemble();
        recover(1, ALL);
        requireAllRecovered();
        peers.forEach(SimPeer::crash);
        restartWith(stage.peer(1).ensemble().withVersion(0), 2, 3);
        stage.leaderOf(2, 3);
        requireAllRecovered();
    }

    @Test
    void anotherRecoveryHelpsIfTheRecordedVotersAreGone() throws IOException {
        recoverWithOneVoter();
        stage.peer(1).crash();
        restartWith(USUAL, 2, 3);
        stage.pass(5_000);
        stage.peer(3).crash();
        disaster.recover(stage.peer(3), ALL, peers.subList(1, 2), Disaster.NO_CRASH);
        stage.boot(3);
        disaster.requireRecovered(peers.subList(1, 3));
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
        byte[] info = new LeaderInfo(true, null, true, true, other).toBytes();
        observer.linked(9_999, 1);
        observer.receive(9_999, QuorumPacket.of(PacketType.LEADER_INFO, Zxid.of(9_000, 0), info), null);

        assertThat(stage.simulation().trace().tail()).contains("has the data of another recovery");
    }

    private List<OtherHistories.Server> otherHistories(long sid) {
        return stage.peer(sid).replica().participation().otherHistories();
    }

    @Test
    void bothLeadersHearOfASecondEnsembleUntilItEnds() throws IOException {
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

    @Test
    void aServerThatMissedARestoreJoinsAtTheHighestEpoch() throws IOException {
        loseEnsemble();
        disaster.useEpoch(EpochMargin.EPOCH_MAX);
        disaster.restore(stage.peer(1), backup, Disaster.NO_CRASH);
        disaster.restore(stage.peer(2), backup, Disaster.NO_CRASH);
        requireAllRecovered();
    }

    @Test
    void aRestoreCanBeRepeatedAfterACrashAtEveryStep() throws IOException {
        boolean finished = false;
        for (int step = 0; !finished; step++) {
            loseEnsemble();
            stage.peer(2).wipe();
            finished = disaster.restore(stage.peer(1), backup, step);
            disaster.restore(stage.peer(1), backup, Disaster.NO_CRASH);
            disaster.restore(stage.peer(2), backup, Disaster.NO_CRASH);
            requireAllRecovered();
        }
    }

    @Test
    void twoRestoresOfOneBackupOnNewDisksIssueRisingTokens() throws IOException {
        start(1, 0, 1);
        SimPeer server = stage.peer(1);
        for (int i = 0; i < 2; i++) {
            server.wipe();
            stage.pass(10_000);
            disaster.giveUp();
            disaster.restore(server, backup, Disaster.NO_CRASH);
            stage.simulation().world().witness().returnsToOrigin();
            requireAllRecovered();
        }
    }

    @Test
    void anAdminRestoreRaisesTokensAndRevivesNoSession() throws IOException {
        start(1, 0, 1);
        SimPeer server = stage.peer(1);
        Probe expired = Probe.at(server, 1_000);
        Probe live = stage.session(server);
        stage.done(expired.createEphemeral("/held"));
        Tree given = Disaster.treeOf(server.process().snapshotOfTree());
        stage.await("the expiry", () -> !stage.has(server, "/held"));
        Probe later = stage.session(server);
        disaster.tryLock(server);
        disaster.giveUp();
        server.deliver(() -> server.process().restore(given));
        stage.leaderOf(1).crash();
        stage.boot(1);
        disaster.requireHigherToken(stage.leaderOf(1));
        List<Probe> resumed =
                List.of(Probe.resume(expired, server), Probe.resume(later, server), Probe.resume(live, server));
        stage.pass(100);
        assertThat(resumed).extracting(Probe::isOpen).containsExactly(false, false, true);
        assertThat(stage.has(server, "/held")).isFalse();
        assertThat(Zxid.epoch(server.tree().lastZxid()))
                .as("a margin for a lost server's elections")
                .isGreaterThan(4_096);
    }
}
