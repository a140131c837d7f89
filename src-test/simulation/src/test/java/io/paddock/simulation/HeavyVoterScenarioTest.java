package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.PacketType;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Server 1 belongs to every quorum, and loses its disk (H19). */
class HeavyVoterScenarioTest {

    @Test
    void anEmptyVoterThatIsAQuorumByItselfWaitsForTheOtherVotersData() {
        Stage stage = afterDiskLoss(10);
        stage.peer(2).pause(2_000);
        stage.peer(3).pause(2_000);
        stage.boot(1);
        requireDataEverywhere(stage);
    }

    /** Server 1 and the slow server 2 would be a quorum, but only server 3 still has the last write. */
    @Test
    void anEmptyVoterThatEveryQuorumNeedsWaitsForAllVoters() {
        Stage stage = ensemble(2);
        stage.peer(2).kill("test");
        stage.done(stage.session(stage.leaderOf(1, 3)).create("/a"));
        stage.peer(1).wipe();
        stage.peer(3).pause(3_000);
        stage.boot(1, 2);
        requireDataEverywhere(stage);
    }

    /** Server 3 wins the election and fails. Server 1 must not elect server 2 in the next round. */
    @Test
    void anEmptyVoterWaitsForTheNewestDataInLaterRoundsToo() {
        Stage stage = afterDiskLossWithAWriteOnlyOnServer3(2);
        stage.await("server 1 has chosen a leader", () -> stage.peer(1).replicaRole() instanceof Discovering);
        stage.peer(3).kill("test");
        stage.pass(20_000);
        assertThat(stage.peer(2).serves()).isFalse();

        stage.boot(3);
        requireDataEverywhere(stage);
    }

    /** A leader reports the zxid of its election, which is older than the data of server 2. */
    @Test
    void anEmptyVoterWaitsForALeaderThatFailsAfterItsReport() {
        Stage stage = ensemble(2);
        assertThat(stage.leaderOf(1, 2, 3).sid()).isEqualTo(3);
        Probe session = stage.session(stage.peer(3));
        stage.pass(200);
        stage.peer(2).kill("test");
        stage.done(session.create("/a"));
        stage.peer(1).wipe();
        stage.peer(3).kill("test");
        stage.boot(1);
        stage.pass(100);
        Notification leads =
                Notification.of(PeerState.LEADING, new Vote(3, 0, stage.peer(3).currentEpochOnDisk()), 1, "");
        stage.simulation().world().network().notify(3, 1, leads);
        stage.pass(100);
        stage.boot(2);
        stage.pass(20_000);
        assertThat(stage.peer(2).serves()).isFalse();

        stage.boot(3);
        requireDataEverywhere(stage);
    }

    /** Without its epoch, the data of server 1 loses against the older data of server 2. */
    @ParameterizedTest
    @ValueSource(longs = {2, 10})
    void anInterruptedFirstSynchronizationDoesNotEndTheWait(long weight) {
        int withDataAndNoEpoch = 0;
        for (int diskChanges = 0; diskChanges < 30; diskChanges++) {
            Stage stage = afterDiskLossWithAWriteOnlyOnServer3(weight);
            SimPeer empty = stage.peer(1);
            stage.await("server 1 has chosen a leader", () -> empty.replicaRole() instanceof Discovering);
            empty.storage().losePowerAfter(diskChanges);
            stage.await("server 1 fails or serves", () -> !empty.isUp() || empty.serves());
            if (empty.isUp()) {
                break;
            }
            stage.peer(3).kill("test");
            stage.await("server 1 is back", empty::isUp);
            if (empty.durable().zxid > 0 && empty.currentEpochOnDisk() == 0) {
                withDataAndNoEpoch++;
            }
            stage.pass(20_000);

            stage.boot(3);
            requireDataEverywhere(stage);
        }
        assertThat(withDataAndNoEpoch).isPositive();
    }

    /** Server 2 still votes for the history that server 1 had before. */
    @Test
    void anEmptyVoterDoesNotAcceptVotesForItsLostHistory() {
        Stage stage = afterDiskLoss(10);
        stage.pass(1_000);
        stage.peer(2).kill("test");
        stage.boot(2);
        Vote lost = new Vote(1, stage.peer(2).durable().zxid, stage.peer(2).currentEpochOnDisk() + 1);
        stage.boot(1);
        stage.simulation().world().network().notify(1, 2, Notification.of(PeerState.LOOKING, lost, 50, ""));
        requireDataEverywhere(stage);
    }

    /** The followers of an ensemble's first leader report the zxid 0, until they notice that their leader is gone. */
    @Test
    void anEmptyVoterDoesNotLeadServersThatStillFollowItsFormerProcess() {
        Stage stage = ensemble(10);
        stage.peer(3).deliver(() -> stage.peer(3).replica().participation().transferLeadership(1));
        stage.await("server 1 leads", stage.peer(1)::leads);
        stage.leaderOf(1, 2, 3);
        stage.done(stage.session(stage.peer(2)).create("/a"));
        stage.pass(200);
        stage.peer(1).vanish();
        stage.peer(1).wipe();
        stage.peer(2).pause(3_000);
        stage.peer(3).pause(3_000);
        stage.boot(1);
        for (long sid = 2; sid <= 3; sid++) {
            Notification follows = Notification.of(PeerState.FOLLOWING, new Vote(1, 0, 2), 1, "");
            stage.simulation().world().network().notify(sid, 1, follows);
        }
        requireDataEverywhere(stage);
    }

    /** No server votes for a server without weight, so no leader can restore the data. */
    @Test
    void anEmptyVoterDoesNotLeadServersWithDataAndNoWeight() {
        Stage stage =
                Stage.of(Members.weighted(Members.majority(2, 0), new TreeMap<>(Map.of(2L, 0L))), 0, Variant.USUAL);
        stage.boot(1, 2);
        stage.done(stage.session(stage.leaderOf(1, 2)).create("/a"));
        stage.pass(200);
        stage.peer(1).wipe();
        stage.boot(1);
        stage.pass(20_000);
        assertThat(stage.peer(1).serves()).isFalse();
    }

    /** Only the voter without weight still has an acknowledged write. A leader without that write would lose it. */
    @Test
    void anOperatorCopiesTheNewestDataFromAVoterWithoutWeight() {
        Stage stage = Stage.of(
                Members.weighted(Members.majority(3, 0), new TreeMap<>(Map.of(1L, 5L, 2L, 0L))), 0, Variant.USUAL);
        stage.boot(1, 2);
        SimPeer leader = stage.leaderOf(1, 2);
        stage.boot(3);
        stage.leaderOf(1, 2, 3);
        stage.peer(3).kill("test");
        stage.done(stage.session(leader).create("/a"));
        stage.pass(200);
        stage.peer(1).wipe();
        stage.boot(1, 3);
        stage.pass(20_000);
        assertThat(stage.simulation().peers().values()).noneMatch(SimPeer::serves);

        assertThat(DataCopy.applyIfNeeded(stage.simulation().peers().values())).isTrue();
        requireDataEverywhere(stage);
    }

    /** Server 2 shows that this is no first installation, so neither time nor a restart ends the wait. */
    @Test
    void anEmptyVoterWaitsForTheNewestDataWithoutATimeout() {
        Stage stage = afterDiskLossWithAWriteOnlyOnServer3(2);
        stage.peer(3).kill("test");
        stage.pass(30_000);
        stage.peer(1).kill("test");
        stage.boot(1);
        stage.pass(30_000);
        assertThat(stage.peer(2).serves()).isFalse();

        stage.boot(3);
        requireDataEverywhere(stage);
    }

    /** Server 3 reports that it follows server 2, which is behind it. Its ACKEPOCH does not arrive. */
    @Test
    void discoveryWaitsForAVoterThatOnlyReportsItsLeader() {
        Stage stage = afterDiskLossWithAWriteOnlyOnServer3(2);
        stage.peer(3).kill("test");
        reportThatServer3FollowsServer2(stage);
        stage.pass(10_000);
        assertThat(stage.peer(2).serves()).isFalse();

        stage.boot(3);
        requireDataEverywhere(stage);
    }

    private static void reportThatServer3FollowsServer2(Stage stage) {
        stage.await("server 2 is elected", () -> stage.peer(2).replicaRole() instanceof Establishing);
        Vote older = new Vote(2, stage.peer(2).durable().zxid, stage.peer(2).currentEpochOnDisk());
        stage.simulation().world().network().notify(3, 1, Notification.of(PeerState.FOLLOWING, older, 1, ""));
        stage.await("server 1 has promised", () -> stage.peer(1).acceptedEpochOnDisk() > 0);
    }

    /** A new election connection can begin with a vote from the ensemble's first election. */
    @Test
    void oldVotesDoNotLetAnEmptyVoterLead() {
        Stage stage = afterDiskLoss(10);
        stage.peer(2).pause(3_000);
        stage.peer(3).pause(3_000);
        stage.boot(1);
        for (long sid = 2; sid <= 3; sid++) {
            Notification old = Notification.of(PeerState.LOOKING, new Vote(sid, -1, -1), 1, "");
            stage.simulation().world().network().notify(sid, 1, old);
        }
        requireDataEverywhere(stage);
    }

    /** The leader may have been replaced during a pause, and only the lost disk knew that. */
    @Test
    void anEstablishedLeaderDoesNotRestoreAnEmptyVoter() {
        for (long currentEpoch : new long[] {0, -1}) {
            Stage stage = Stage.of(members(2), 0, Variant.USUAL, ZabOptions.of(2_000, 10, 5));
            stage.boot(1, 2, 3);
            SimPeer leader = stage.leaderOf(1, 2, 3);
            stage.peer(1).vanish();
            Stranger empty = stage.stranger(1);
            empty.awaitsEpochOf(stage, leader.sid(), 0);
            empty.promises(0, currentEpoch);
            stage.pass(100);
            assertThat(empty.last(PacketType.NEW_LEADER)).isNull();
            assertThat(leader.leads()).isFalse();
        }
    }

    /** Since their promises, the other voters may have committed in a later epoch that only the lost disk would reveal. */
    @Test
    void promisesFromBeforeTheLossDoNotCount() {
        Stage stage = ensemble(2);
        stage.peer(1).kill("test");
        Stranger heavy = stage.stranger(1);
        SimPeer leader = stage.peer(3);
        stage.await("server 3 is elected again", () -> leader.replicaRole() instanceof Establishing);
        heavy.awaitsEpochOf(stage, 3, 1);
        stage.await("server 2 has promised", () -> stage.peer(2).acceptedEpochOnDisk() == 2);
        stage.pass(50);

        heavy.hangUp();
        heavy.awaitsEpochOf(stage, 3, 0);
        heavy.promises(0, 0);
        stage.pass(100);
        assertThat(leader.currentEpochOnDisk()).isEqualTo(1);
    }

    /** A ZooKeeper leader would end its discovery without server 3. */
    @Test
    void anEmptyVoterFollowsNoLeaderBeforeAllVotersHaveVoted() {
        Stage stage = afterDiskLossWithAWriteOnlyOnServer3(2);
        stage.peer(3).kill("test");
        stage.pass(10_000);
        assertThat(stage.peer(1).acceptedEpochOnDisk()).isZero();
    }

    @Test
    void aVoterWithoutWeightIsNotAheadByItsEpochAlone() {
        Stage stage =
                Stage.of(Members.weighted(Members.majority(2, 0), new TreeMap<>(Map.of(2L, 0L))), 0, Variant.USUAL);
        stage.boot(1, 2);
        stage.await("server 1 has accepted its epoch", () -> stage.peer(1).acceptedEpochOnDisk() > 0);
        stage.peer(1).storage().hangUntil(stage.nowMs() + 5_000);
        stage.pass(1_500);
        assertThat(stage.peer(2).currentEpochOnDisk())
                .isGreaterThan(stage.peer(1).currentEpochOnDisk());
        stage.peer(1).kill("test");
        stage.boot(1);
        stage.leaderOf(1, 2);
    }

    /** A snapshot of an epoch without transactions has that epoch's first zxid, although it holds nothing new. */
    @Test
    void aVoterWithoutWeightIsNotAheadByItsSnapshotsZxid() {
        Stage stage = Stage.of(
                Members.weighted(Members.majority(3, 0), new TreeMap<>(Map.of(1L, 5L, 2L, 0L))), 0, Variant.USUAL);
        stage.boot(1, 2, 3);
        stage.done(stage.session(stage.leaderOf(1, 2, 3)).create("/a"));
        stage.pass(200);
        stage.peer(2).wipe();
        stage.peer(1).kill("test");
        stage.peer(3).kill("test");
        stage.boot(1, 3);
        stage.leaderOf(1, 3);
        stage.boot(2);
        stage.leaderOf(1, 2, 3);
        stage.peer(1).wipe();
        stage.boot(1);
        stage.pass(1_000);
        requireDataEverywhere(stage);
    }

    /** An operator starts a voter that is lost for good with an empty directory. */
    @ParameterizedTest
    @ValueSource(longs = {2, 10})
    void restartingALostVoterWithoutDataUnblocksTheElection(long weight) {
        Stage stage = afterDiskLoss(weight);
        stage.peer(3).wipe();
        stage.boot(1, 3);
        requireDataEverywhere(stage);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 10})
    void aFirstInstallationStartsWithoutAnUnreachableVoter(long weight) {
        Stage stage = Stage.of(members(weight), 0, Variant.USUAL);
        stage.boot(1, 2);
        stage.pass(4_000);
        assertThat(stage.peer(1).serves()).isFalse();
        stage.leaderOf(1, 2);
    }

    private static Ensemble members(long weight) {
        return Members.weighted(Members.majority(3, 0), new TreeMap<>(Map.of(1L, weight)));
    }

    private static Stage ensemble(long weight) {
        Stage stage = Stage.of(members(weight), 0, Variant.USUAL);
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        return stage;
    }

    private static Stage afterDiskLoss(long weight) {
        Stage stage = ensemble(weight);
        stage.done(stage.session(stage.peer(2)).create("/a"));
        stage.pass(200);
        stage.peer(1).wipe();
        return stage;
    }

    private static Stage afterDiskLossWithAWriteOnlyOnServer3(long weight) {
        Stage stage = ensemble(weight);
        stage.peer(2).kill("test");
        stage.done(stage.session(stage.leaderOf(1, 3)).create("/a"));
        stage.pass(200);
        stage.peer(1).wipe();
        stage.boot(1, 2);
        return stage;
    }

    private static void requireDataEverywhere(Stage stage) {
        stage.leaderOf(1, 2, 3);
        assertThat(stage.simulation().peers().values()).allMatch(peer -> stage.has(peer, "/a"));
    }
}
