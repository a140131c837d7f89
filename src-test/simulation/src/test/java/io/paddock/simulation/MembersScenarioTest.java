package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that join, leave and change while they serve: hazards H37 and H38. */
class MembersScenarioTest {

    static final List<AuthId> SUPER = List.of(new AuthId("super", ""));

    private final Stage stage = Stage.ofChangingMembers(3, 2);

    private SimPeer ensemble() {
        stage.boot(1, 2, 3, 4, 5);
        return stage.leaderOf(1, 2, 3, 4, 5);
    }

    private Probe.Request change(Probe probe, String joining, String leaving) {
        return probe.send(OpCode.RECONFIG, new Reconfig(joining, leaving, null, -1), SUPER);
    }

    private void awaitVoters(List<Long> peers, List<Long> voters) {
        awaitVoters(stage, peers, voters);
    }

    private static void awaitVoters(Stage stage, List<Long> peers, List<Long> voters) {
        stage.await(
                voters + " vote, as " + peers + " know",
                () -> peers.stream()
                        .map(stage::peer)
                        .allMatch(peer -> peer.isUp()
                                && !peer.knowsOfChange()
                                && peer.ensemble().voters().equals(voters)));
    }

    private long follower(SimPeer leader) {
        return leader.sid() == 1 ? 2 : 1;
    }

    @Test
    void aServerJoinsAndItsVoteCounts() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        stage.done(change(probe, Members.line(4, true) + "," + Members.line(5, true), null));
        awaitVoters(List.of(1L, 2L, 3L, 4L, 5L), List.of(1L, 2L, 3L, 4L, 5L));
        assertThat(leader.serves()).as("no client is disconnected").isTrue();
        stage.powerOff(1, Loss.ALL_SURVIVES);
        stage.powerOff(2, Loss.ALL_SURVIVES);
        stage.leaderOf(3, 4, 5);
    }

    @Test
    void reconfigPromotesAndDemotesAnObserver() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        stage.done(change(probe, Members.line(4, false), null));
        stage.await(
                "4 observes",
                () -> stage.peer(4).serves() && !stage.peer(4).ensemble().isVoter(4));
        // One that observes acknowledges nothing, so what it would decide with two others is decided by these.
        stage.done(change(probe, Members.line(4, true), null));
        awaitVoters(List.of(1L, 2L, 3L, 4L), List.of(1L, 2L, 3L, 4L));
        stage.leaderOf(1, 2, 3, 4);
        stage.done(change(probe, Members.line(4, false), null));
        awaitVoters(List.of(1L, 2L, 3L, 4L), List.of(1L, 2L, 3L));
        stage.leaderOf(1, 2, 3, 4);
    }

    /** H37: a leader that is left out ends its work, and the next one is there at once, without an election. */
    @Test
    void aLeaderThatRemovesItselfHandsOver() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        Probe.Request change = change(probe, null, Long.toString(leader.sid()));
        stage.await("a response", change::answered);
        assertThat(change.err()).isZero();
        long startMs = stage.nowMs();
        stage.await(
                "another server leads",
                () -> stage.simulation().peers().values().stream().anyMatch(peer -> peer != leader && peer.leads()));
        assertThat(stage.nowMs() - startMs).isLessThan(60);
        stage.leaderOf(1, 2, 3, 4, 5);
        assertThat(leader.leads()).isFalse();
    }

    /** H32, L3: the new members have no quorum without the leader. The follower cannot serve before the reconfig is committed. */
    @Test
    void aLeaderWaitsForItsOwnDiskWhileAFollowerRejoinsDuringAReconfig() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        long staying = follower(leader);
        long leaving = 6 - leader.sid() - staying;
        long stallMs = 4 * stage.simulation().world().zabOptions().syncLimitMs();
        leader.storage().hangUntil(stage.nowMs() + stallMs);
        Probe.Request change = change(probe, null, Long.toString(leaving));
        // The links break just after a tick. A leader that lacks a needed voter at a tick steps down instead of
        // waiting.
        long tickMs = SimProcess.TICK_INTERVAL_MS;
        stage.pass(3 * tickMs + 1 - stage.nowMs() % tickMs);
        stage.simulation().world().network().breakLinksOf(staying);
        stage.pass(stallMs - 100);
        assertThat(stage.peer(staying).serves()).isFalse();
        stage.done(change);
        stage.await("the follower serves again", stage.peer(staying)::serves);
        assertThat(stage.simulation().world().witness().establishedCount()).isEqualTo(1);
    }

    /** H37.2: the old leader has committed the change, and dies before it could say so. The next one completes it. */
    @Test
    void theNextLeaderCompletesAReconfigWhoseCommitWasLost() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        Probe.Request change = change(probe, Members.line(4, true), null);
        stage.await("the leader commits the change", () -> leader.ensemble().isVoter(4));
        stage.powerOff(leader.sid(), Loss.ALL_SURVIVES);
        assertThat(change.answered()).isTrue();
        List<Long> others = List.of(1L, 2L, 3L, 4L, 5L).stream()
                .filter(sid -> sid != leader.sid())
                .toList();
        awaitVoters(others, List.of(1L, 2L, 3L, 4L));
        stage.boot(leader.sid());
        awaitVoters(List.of(leader.sid()), List.of(1L, 2L, 3L, 4L));
    }

    /** H37.5: from the change on, nothing is committed without a quorum of the new members. */
    @Test
    void aWriteAfterAProposedReconfigNeedsBothQuorums() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        long stays = follower(leader);
        String all = Members.line(leader.sid(), true) + "," + Members.line(4, true) + "," + Members.line(5, true);
        stage.isolate(4);
        stage.isolate(5);
        Probe.Request change = probe.send(OpCode.RECONFIG, new Reconfig(null, null, all, -1), SUPER);
        Probe.Request write = probe.create("/behind");
        stage.pass(100);
        assertThat(change.answered()).isFalse();
        assertThat(write.answered()).isFalse();
        assertThat(stage.peer(stays).ensemble().isVoter(stays)).isTrue();
        stage.mend();
        awaitVoters(
                List.of(leader.sid(), 4L, 5L),
                List.of(leader.sid(), 4L, 5L).stream().sorted().toList());
    }

    /**
     * H37.5: the leader, 4 and 5 could decide alone from the change on. They have a write that was proposed before, and only the
     * leader knows that the change is in force when it is lost for good.
     */
    @Test
    void aWriteProposedDuringAReconfigStillNeedsBothQuorumsAfterTheReconfigCommits() {
        SimPeer leader = ensemble();
        assertThat(leader.sid()).isEqualTo(3);
        Probe probe = stage.session(leader);
        for (long joiner : new long[] {4, 5}) {
            stage.peer(joiner).storage().hangUntil(stage.nowMs() + 200);
        }
        String members = Members.line(3, true) + "," + Members.line(4, true) + "," + Members.line(5, true);
        probe.send(OpCode.RECONFIG, new Reconfig(null, null, members, -1), SUPER);
        stage.pass(100);
        for (long old : new long[] {1, 2}) {
            stage.peer(old).storage().hangUntil(stage.nowMs() + 10_000);
        }
        Probe.Request write = probe.create("/behind");
        stage.pass(50);
        stage.simulation().world().network().cut(3, 4);
        stage.simulation().world().network().cut(3, 5);
        stage.await(
                "the change is in force for the leader", () -> leader.ensemble().isVoter(4));
        stage.pass(50);
        assertThat(write.answered()).isFalse();
        for (long sid = 1; sid <= 3; sid++) {
            stage.powerOff(sid, Loss.NOTHING_SURVIVES);
        }
        stage.mend();
        stage.boot(1, 2);
        stage.leaderOf(1, 2, 4, 5);
        awaitVoters(List.of(1L, 2L, 4L, 5L), List.of(3L, 4L, 5L));
    }

    /** Who comes while a change is under way may be needed for it, and serves only behind it. */
    @Test
    void aFollowerThatJoinsDuringAReconfigAcknowledgesIt() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        long late = follower(leader);
        long hangs = 6 - leader.sid() - late;
        stage.powerOff(late, Loss.ALL_SURVIVES);
        stage.peer(hangs).storage().hangUntil(stage.nowMs() + 60_000);
        Probe.Request change = change(probe, Members.line(4, false), null);
        EnsembleRole leading = leader.replicaRole();
        stage.boot(late);
        stage.done(change);
        assertThat(leader.replicaRole()).isSameAs(leading);
    }

    /** H37.9: who is needed for a change that the others have in their logs has not heard of it. */
    @Test
    void anObserverLearnsOfAPendingReconfigThatNeedsItsVote() {
        Stage lone = Stage.ofChangingMembers(1, 1);
        lone.boot(1, 2);
        SimPeer leader = lone.leaderOf(1, 2);
        Probe probe = lone.session(leader);
        lone.simulation().world().network().cut(1, 2);
        change(probe, Members.line(2, true), null);
        lone.pass(50);
        lone.powerOff(1, Loss.NOTHING_SURVIVES);
        lone.powerOff(2, Loss.NOTHING_SURVIVES);
        assertThat(leader.knowsOfChange()).isTrue();
        // It believes to observe, as it did when the others made it a voter.
        lone.peer(2)
                .edit(Members.joining(lone.simulation().world().ensemble(), 2)
                        .withVersion(leader.ensemble().version()));
        lone.mend();
        lone.boot(1, 2);
        lone.leaderOf(1, 2);
        awaitVoters(lone, List.of(1L, 2L), List.of(1L, 2L));
    }

    /** H37: a leader that was cut off has a change in its log that nobody else has. It follows the next one all the same. */
    @Test
    void aFormerLeaderRejoinsAlthoughOnlyItsLogHasAReconfig() {
        Stage three = Stage.ofChangingMembers(3, 1);
        three.boot(1, 2, 3);
        SimPeer old = three.leaderOf(1, 2, 3);
        Probe probe = three.session(old);
        three.isolate(old.sid());
        change(probe, null, Long.toString(follower(old)));
        three.pass(20);
        assertThat(old.knowsOfChange()).isTrue();
        three.await(
                "another server leads",
                () -> three.simulation().peers().values().stream().anyMatch(peer -> peer != old && peer.leads()));
        three.mend();
        three.leaderOf(1, 2, 3);
        awaitVoters(three, List.of(1L, 2L, 3L), List.of(1L, 2L, 3L));
    }

    /** H37.4: who was to lead cannot be reached. After one attempt the others elect somebody. */
    @Test
    void votersElectAnotherLeaderIfTheAppointedLeaderIsDown() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        stage.done(change(probe, Members.line(4, true) + "," + Members.line(5, true), null));
        awaitVoters(List.of(1L, 2L, 3L, 4L, 5L), List.of(1L, 2L, 3L, 4L, 5L));
        change(probe, null, Long.toString(leader.sid()));
        stage.await("the leader hands over", () -> leader.replicaRole() instanceof Discovering);
        SimPeer appointed = stage.peer(((Discovering) leader.replicaRole()).leader());
        stage.powerOff(appointed.sid(), Loss.ALL_SURVIVES);
        long[] others = stage.simulation().peers().keySet().stream()
                .filter(sid -> sid != appointed.sid())
                .mapToLong(Long::longValue)
                .toArray();
        stage.leaderOf(others);
    }

    /** H38: members are not what a file says that was written before. */
    @Test
    void aReconfigSurvivesARestartOfAllServers() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        stage.done(change(probe, Members.line(4, true), "1"));
        awaitVoters(List.of(2L, 3L, 4L), List.of(2L, 3L, 4L));
        for (long sid = 1; sid <= 5; sid++) {
            stage.powerOff(sid, Loss.ALL_SURVIVES);
        }
        stage.boot(1, 2, 3, 4, 5);
        stage.leaderOf(1, 2, 3, 4, 5);
        awaitVoters(List.of(1L, 2L, 3L, 4L, 5L), List.of(2L, 3L, 4L));
    }

    /** A leader with a new address hands over, but here no other voter remains. {@code MemberChangeTest} checks the sockets. */
    @Test
    void aLeaderThatBecomesTheOnlyVoterOnANewQuorumPortKeepsLeading() {
        SimPeer leader = ensemble();
        EnsembleRole leading = leader.replicaRole();
        Probe probe = stage.session(leader);
        String moved = Members.line(leader.sid(), true).replace(":2888:", ":2889:");

        stage.done(probe.send(OpCode.RECONFIG, new Reconfig(null, null, moved, -1), SUPER));

        assertThat(leader.replicaRole()).isSameAs(leading);
        awaitVoters(List.of(1L, 2L, 3L), List.of(leader.sid()));
        stage.done(probe.create("/a"));
    }

    /** H38: the only voter has written down what is proposed, and not yet the transaction, when its power fails. */
    @Test
    void aProposedReconfigIsDiscardedIfItsTransactionIsLost() {
        Stage lone = Stage.ofChangingMembers(1, 2);
        lone.boot(1, 2, 3);
        SimPeer leader = lone.leaderOf(1, 2, 3);
        Probe probe = lone.session(leader);
        leader.storage().hangUntil(lone.nowMs() + 10_000);
        change(probe, Members.line(3, true), null);
        lone.await("server 3 knows of the change", () -> lone.peer(3).knowsOfChange());
        lone.pass(50);
        lone.powerOff(1, Loss.NOTHING_SURVIVES);
        lone.boot(1);
        lone.leaderOf(1, 2, 3);
        assertThat(leader.ensemble().voters()).containsExactly(1L);
        assertThat(leader.knowsOfChange()).isFalse();
    }

    @Test
    void aWithheldLogKeepsItsPendingReconfig() throws IOException {
        Stage copied = Stage.ofChangingMembers(3, 1);
        copied.boot(1, 2, 3);
        SimPeer leader = copied.leaderOf(1, 2, 3);
        Probe probe = copied.session(leader);
        copied.pass(50);
        copied.isolate(leader.sid());
        change(probe, Members.line(4, false), null);
        copied.pass(50);
        copied.simulation().peers().values().forEach(peer -> peer.kill("test"));
        copied.mend();
        leader.storage().markNextLog();
        copied.boot(1, 2, 3);
        assertThat(copied.leaderOf(1, 2, 3)).isSameAs(leader);
        copied.await(
                "the new observer is a member", () -> copied.peer(1).ensemble().peer(4) != null);
    }

    @Test
    void withheldLogsVoteIfAProposalThatTheyLackNeedsThem() throws IOException {
        Stage copied = Stage.ofChangingMembers(5, 1);
        copied.boot(1, 2, 3, 4, 5);
        SimPeer leader = copied.leaderOf(1, 2, 3, 4, 5);
        Probe probe = copied.session(leader);
        copied.pass(500);
        List<SimPeer> followers = copied.simulation().peers().values().stream()
                .filter(peer -> peer != leader && peer.serves())
                .toList();
        List<SimPeer> behind = followers.subList(0, 2);
        behind.forEach(peer -> peer.pause(1_000));
        change(probe, null, Long.toString(followers.get(2).sid()));
        copied.await("a follower knows of the change", followers.get(3)::knowsOfChange);
        copied.pass(50);
        copied.simulation().peers().values().forEach(peer -> peer.kill("test"));
        for (SimPeer peer : behind) {
            peer.storage().markNextLog();
        }
        copied.boot(1, 2, 3, 4, 5);
        copied.done(copied.session(copied.leaderOf(leader.sid())).create("/after"));
    }

    /** H37: who is to get a vote has more than each of those who have one, and they need it. */
    @Test
    void aNewVoterWithALongerLogDoesNotBlockTheElection() {
        Stage lone = Stage.ofChangingMembers(1, 2);
        lone.boot(1, 2, 3);
        SimPeer leader = lone.leaderOf(1, 2, 3);
        Probe probe = lone.session(leader);
        lone.simulation().world().network().cut(3, 1);
        change(probe, Members.line(3, true), null);
        lone.await("server 3 knows of the change", () -> lone.peer(3).knowsOfChange());
        lone.pass(50);
        leader.storage().hangUntil(lone.nowMs() + 10_000);
        probe.create("/behind");
        lone.pass(50);
        lone.powerOff(1, Loss.NOTHING_SURVIVES);
        lone.mend();
        lone.boot(1);
        assertThat(leader.knowsOfChange()).isTrue();
        lone.leaderOf(1, 2, 3);
        awaitVoters(lone, List.of(1L, 2L, 3L), List.of(1L, 3L));
    }

    @Test
    void anInvalidReconfigIsRefusedAndChangesNothing() {
        SimPeer leader = ensemble();
        Probe probe = stage.session(leader);
        stage.peer(5).kill("test");
        stage.pass(2_000);
        refused(change(probe, null, "1,2"), ErrorCode.OK); // A single one may stay here.
        awaitVoters(List.of(3L), List.of(3L));
        refused(change(probe, null, "3"), ErrorCode.BAD_ARGUMENTS);
        refused(change(probe, "server.4=peer3:2888:3888;2181", null), ErrorCode.BAD_ARGUMENTS);
        refused(change(probe, "server.4=peer4:2888:3888", null), ErrorCode.BAD_ARGUMENTS);
        Reconfig old = new Reconfig(Members.line(4, true), null, null, 7);
        refused(probe.send(OpCode.RECONFIG, old, SUPER), ErrorCode.BAD_VERSION);
        refused(
                change(probe, Members.line(5, true) + "," + Members.line(4, true), "3"),
                ErrorCode.NEW_CONFIG_NO_QUORUM);
        refused(probe.send(OpCode.RECONFIG, new Reconfig(Members.line(4, true), null, null, -1)), ErrorCode.NO_AUTH);
        awaitVoters(List.of(3L), List.of(3L));
    }

    private void refused(Probe.Request request, ErrorCode code) {
        stage.await("a response", request::answered);
        assertThat(request.err()).isEqualTo(code.code());
    }
}
