package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Servers on a high-latency network. Checks how many round trips each operation takes, and that no necessary round trip
 * is skipped (decision 0030).
 */
class HighLatencyScenarioTest {

    private static final long WAY_MS = 40;

    /** Two ways and the disks, but not three ways. */
    private static final long ROUND_TRIP_MS_MAX = 3 * WAY_MS - 1;

    private static final List<AuthId> SUPER = List.of(new AuthId("super", ""));

    private Stage stage;
    private SimPeer leader;

    private void begin(Stage newStage) {
        stage = newStage;
        stage.simulation().world().network().lengthen(WAY_MS);
        long[] voters = stage.simulation().world().ensemble().voters().stream()
                .mapToLong(Long::longValue)
                .toArray();
        stage.boot(voters);
        leader = stage.leaderOf(voters);
        stage.pass(2_000); // The leader learns how far they are.
    }

    /** The first is number 0. */
    private SimPeer follower(int number) {
        return stage.peer(LongStream.iterate(1, sid -> sid + 1)
                .filter(sid -> sid != leader.sid())
                .skip(number)
                .findFirst()
                .orElseThrow());
    }

    private long msUntilDone(Probe.Request request) {
        long startMs = stage.nowMs();
        stage.done(request);
        return stage.nowMs() - startMs;
    }

    @Test
    void aRemoteFollowerRespondsToAWriteAfterOneRoundTrip() {
        begin(new Stage(3));
        assertThat(msUntilDone(stage.session(follower(0)).create("/a"))).isLessThanOrEqualTo(ROUND_TRIP_MS_MAX);
        assertThat(stage.has(leader, "/a")).as("the leader knows of no quorum").isFalse();
    }

    @Test
    void aWriteAcknowledgedByARemoteFollowerSurvivesTheLossOfEitherServer() {
        for (boolean leaderIsLost : List.of(true, false)) {
            begin(new Stage(3));
            SimPeer answering = follower(0);
            SimPeer third = follower(1);
            Probe probe = stage.session(answering);
            stage.isolate(third.sid());
            stage.done(probe.create("/a"));
            stage.powerOff(leader.sid(), Loss.NOTHING_SURVIVES);
            stage.powerOff(answering.sid(), Loss.NOTHING_SURVIVES);
            stage.mend();
            SimPeer back = leaderIsLost ? answering : leader;
            stage.boot(back.sid());
            assertThat(stage.has(stage.leaderOf(back.sid(), third.sid()), "/a")).isTrue();
        }
    }

    /** H19: the leader has committed less than was answered. */
    @Test
    void aRemoteFollowerThatLosesItsDiskRecoversTheWritesThatItAcknowledged() {
        begin(new Stage(3, 0, ZabOptions.of(2_000, 10, 5)));
        SimPeer answering = follower(0);
        SimPeer slow = follower(1);
        Probe probe = stage.session(answering);
        stage.pass(200);
        slow.storage().hangUntil(stage.nowMs() + 4_000);
        Probe.Request write = probe.create("/a");
        stage.pass(WAY_MS + 20);
        stage.simulation().world().network().cut(answering.sid(), leader.sid());
        stage.done(write);
        answering.wipe();
        stage.mend();
        stage.boot(answering.sid());
        stage.await("the server has data again", () -> !answering.isBlank());
        assertThat(answering.durable().zxid).isGreaterThanOrEqualTo(write.zxid());
    }

    @Test
    void aRemoteFollowerWaitsForItsOwnDiskAndTheLeadersDisk() {
        for (boolean leadersHangs : List.of(true, false)) {
            begin(new Stage(3));
            Probe probe = stage.session(follower(0));
            stage.isolate(follower(1).sid());
            Probe.Request before = probe.create("/before");
            stage.pass(1);
            Probe.Request write = probe.create("/a");
            (leadersHangs ? leader : follower(0)).storage().hangUntil(stage.nowMs() + 500);
            stage.pass(400);
            assertThat(write.answered()).isFalse();
            stage.done(before);
            stage.done(write);
        }
    }

    @Test
    void aRemoteFollowerWaitsForTheCommitInAnEnsembleOfFive() {
        begin(new Stage(5));
        Probe probe = stage.session(follower(0));
        List.of(1, 2, 3).forEach(number -> stage.isolate(follower(number).sid()));
        Probe.Request write = probe.create("/a");
        stage.await("the leader resigns", () -> !leader.serves());
        assertThat(write.answered()).isFalse();
    }

    /** Leader and follower would be a quorum of both the three and the two, but only the leader may put these in force. */
    @Test
    void aRemoteFollowerCommitsNothingByItselfDuringAReconfig() {
        begin(Stage.ofChangingMembers(3, 1));
        SimPeer staying = follower(0);
        Probe probe = stage.session(staying);
        Reconfig leaving = new Reconfig(null, Long.toString(follower(1).sid()), null, -1);
        Probe.Request change = probe.send(OpCode.RECONFIG, leaving, SUPER);
        Probe.Request behind = probe.create("/behind");
        stage.done(change);
        assertThat(staying.ensemble().voters()).containsExactlyInAnyOrder(leader.sid(), staying.sid());
        stage.done(behind);
    }

    @Test
    void theLeaderAppliesAQuotaChangeBeforeTheClientGetsTheResponse() {
        begin(new Stage(3));
        Probe probe = stage.session(follower(0));
        stage.done(probe.create("/zookeeper/quota/a"));
        assertThat(stage.has(leader, "/zookeeper/quota/a")).isTrue();
        assertThat(msUntilDone(probe.create("/a"))).isLessThanOrEqualTo(ROUND_TRIP_MS_MAX);
    }

    @Test
    void aSyncAtTheLeaderSeesTheWritesThatARemoteFollowerAcknowledged() {
        for (boolean asksQuorum : List.of(true, false)) {
            begin(new Stage(3, 0, options(asksQuorum, true)));
            Probe reader = stage.session(leader);
            stage.done(stage.session(follower(0)).create("/a"));
            stage.done(reader.sync());
            assertThat(stage.has(leader, "/a")).isTrue();
        }
    }

    @Test
    void aSyncAtARemoteFollowerWaitsLocallyForWritesThatAnotherFollowerMayHaveCommitted() {
        begin(new Stage(3));
        Probe writer = stage.session(follower(1));
        Probe reader = stage.session(follower(0));

        Probe.Request write = writer.create("/a");
        stage.pass(WAY_MS / 2);
        assertThat(msUntilDone(reader.sync())).isLessThanOrEqualTo(ROUND_TRIP_MS_MAX);
        assertThat(write.answered() && stage.has(follower(0), "/a")).isTrue();

        follower(0).storage().hangUntil(stage.nowMs() + 500);
        writer.create("/b");
        stage.pass(WAY_MS / 2);
        stage.done(reader.sync());
        assertThat(stage.has(follower(0), "/b")).isTrue();
    }

    @Test
    void aSyncDoesNotWaitForTheQuorumCheckOfAnEarlierSync() {
        begin(new Stage(3, 0, ZabOptions.of(2_000, 10, 5)));
        Probe probe = stage.session(leader);
        stage.pass(3 * WAY_MS);
        probe.sync();
        stage.pass(5);
        assertThat(msUntilDone(probe.sync())).isBetween(2 * WAY_MS, ROUND_TRIP_MS_MAX);
    }

    @Test
    void aLeaderRespondsToASyncAtOnceIfTheQuorumCheckIsOff() {
        begin(new Stage(3, 0, options(false, true)));
        assertThat(msUntilDone(stage.session(leader).sync())).isZero();
    }

    @Test
    void aMassExpiryDoesNotTakeARoundTripForEachBatch() {
        begin(new Stage(3));
        List<Probe> silent =
                Stream.generate(() -> Probe.at(leader, 2_000)).limit(1_500).toList();
        stage.await("all sessions are open", () -> silent.stream().allMatch(Probe::isOpen));
        stage.await(
                "the first sessions have expired",
                () -> leader.tree().sessions().size() < silent.size());
        long startMs = stage.nowMs();
        stage.await("all sessions have expired", () -> leader.tree().sessions().isEmpty());
        assertThat(stage.nowMs() - startMs).isLessThanOrEqualTo(ROUND_TRIP_MS_MAX);
    }

    @Test
    void aLeaderThatIsCutOffDuringAMassExpiryProposesOnlyOneBatch() {
        begin(new Stage(3));
        List<Probe> silent =
                Stream.generate(() -> Probe.at(leader, 400)).limit(1_000).toList();
        stage.await("all sessions are open", () -> silent.stream().allMatch(Probe::isOpen));
        long before = leader.logged().zxid;
        stage.await("the expiry begins", () -> leader.logged().zxid > before);
        stage.isolate(leader.sid());
        stage.await("the leader resigns", () -> !leader.serves());
        assertThat(leader.logged().zxid - before).isEqualTo(256);
    }

    @Test
    void followersThatMayNotCommitWaitForTheirLeader() {
        begin(new Stage(3, 0, options(true, false)));
        stage.done(stage.session(follower(0)).create("/a"));
        assertThat(stage.has(leader, "/a")).isTrue();
    }

    private static ZabOptions options(boolean syncAsksQuorum, boolean followersCommit) {
        return new ZabOptions(
                200,
                2_000,
                1_000,
                ZabOptions.SILENCE_MS,
                500,
                ZabOptions.COUNTER_MAX,
                false,
                syncAsksQuorum,
                followersCommit,
                true);
    }
}
