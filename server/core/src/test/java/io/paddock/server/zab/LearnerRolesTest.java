package io.paddock.server.zab;

import static io.paddock.server.zab.Zab.proposal;
import static io.paddock.server.zab.Zab.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.election.ElectionOptions;
import io.paddock.server.election.FastElection;
import io.paddock.server.election.Notification;
import io.paddock.server.election.PeerState;
import io.paddock.server.election.Vote;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.context.FsyncTime;
import io.paddock.server.replica.failover.FailoverPolicy;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecentTxns;
import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.wire.LeaderInfo;
import io.paddock.server.zab.wire.PacketType;
import io.paddock.server.zab.wire.ProtocolViolation;
import io.paddock.server.zab.wire.QuorumPacket;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LearnerRolesTest {

    private static final long LINK = 5;

    private final Recorder world = new Recorder(this::history);
    private History history = Zab.history(3);
    private EnsembleRole role;

    @Test
    void aPromiseIsOnDiskBeforeItIsGiven() {
        discover();
        receive(PacketType.LEADER_INFO, "2.0");
        assertThat(world.take()).containsExactly("epochs 2 1");
        persisted(2, 1);
        assertThat(world.take()).containsExactly("5 ACK_EPOCH 1.3");
        assertThat(role).isInstanceOf(Synchronizing.class);
    }

    @ParameterizedTest
    @CsvSource({"true, 5 ACK 1.5", "false, 5 ACK 1.4; 5 ACK 1.5"})
    void onlyALeaderOfOursIsToldOfAForceOnce(boolean ours, String acks) {
        role = new Following(
                Zab.self(1, 3, history),
                Master.leading(2),
                5,
                1,
                new LeaderInfo(ours, null),
                new ArrayDeque<>(),
                0,
                world);
        for (String zxid : List.of("1.4", "1.5", "1.6")) {
            role.onPacket(5, Zab.proposal(Zab.z(zxid)), 0, world);
        }
        world.take();
        history.onLogSynced(Zab.z("1.5"));
        role.onLogSynced(0, world);
        assertThat(String.join("; ", world.take())).isEqualTo(acks);
    }

    @ParameterizedTest(name = "a refusal takes {0} ms")
    @CsvSource({"0, 11", "150, 5"})
    void aLeaderThatRefusesIsDialledForAboutASecond(long refusalMs, int dials) {
        role = new Discovering(Zab.self(1, 3, history), Master.leading(3), 1, false, 0, world);
        for (long nowMs = refusalMs; role instanceof Discovering; nowMs += 100 + refusalMs) {
            role = role.onDialFailed(nowMs, world).onTick(nowMs + 100, world);
        }
        assertThat(world.take()).hasSize(dials).containsOnly("dial 3");
    }

    @Test
    void aLeaderThatGetsNoQuorumIsLeft() {
        discover();
        othersLook();
        assertThat(role).isInstanceOf(Looking.class);
        assertThat(world.take()).containsExactly("unlink 5");
    }

    @Test
    void whoHasPromisedOrCannotPromiseDoesNotAskWhetherOthersLook() {
        discover();
        receive(PacketType.LEADER_INFO, "2.0");
        othersLook();
        assertThat(role).as("its promise is on its way to disk").isInstanceOf(Discovering.class);

        history = new History(0, 0, -1, new RecentTxns(500, 0, Zab.txns()));
        discover();
        othersLook();
        assertThat(role).as("without data it is no voter").isInstanceOf(Discovering.class);
    }

    private void othersLook() {
        Self self = Zab.self(1, 3, history);
        Ensemble members = self.configuration().current();
        FastElection election = new FastElection(1, members, members, "", ElectionOptions.DEFAULTS);
        FailoverPolicy policy = new FailoverPolicy(self, election, null, new FsyncTime(0));
        policy.onTransition(new Looking("start", false), role, 0);
        for (long nowMs : new long[] {1_500, 1_800}) {
            for (long sid = 2; sid <= 3; sid++) {
                Notification vote = Notification.of(PeerState.LOOKING, new Vote(sid, 0, 1), 1, "");
                policy.onNotification(role, sid, vote, nowMs);
            }
        }
        Looking left = policy.onTick(role, 1_800);
        if (left != null) {
            ((Joining) role).disconnect(left.why(), world);
            role = left;
        }
    }

    @Test
    void anOlderLeaderIsNotFollowed() {
        history = new History(7, 1, z("1.3"), new RecentTxns(500, 0, Zab.txns(z("1.1"), z("1.2"), z("1.3"))));
        discover();
        receive(PacketType.LEADER_INFO, "6.0");
        assertThat(world.take()).containsExactly("unlink 5");
        assertThat(role).isInstanceOf(Looking.class);
    }

    /** A promise is never taken back, and whoever has promised the last epoch can follow nobody any more. */
    @Test
    void noEpochIsPromisedThatCannotBe() {
        discover();
        assertThatThrownBy(() -> receive(PacketType.LEADER_INFO, "2147483646.0"))
                .isInstanceOf(ProtocolViolation.class)
                .hasMessageContaining("offers epoch 2147483646");
        assertThat(world.take()).isEmpty();
    }

    @Test
    void aPeerWithoutDataComesAsAnObserver() {
        history = new History(0, 0, -1, new RecentTxns(500, 0, Zab.txns()));
        role = new Discovering(Zab.self(1, 3, history), Master.leading(3), 1, false, 0, world);
        role = role.onLinked(LINK, 3, 0, world);
        assertThat(world.take()).containsExactly("dial 3", "5 OBSERVER_INFO 0.0");
    }

    @Test
    void aPeerWithoutDataWritesNoFarEpochDownThatItHasOnlyBeenTold() {
        history = new History(0, 0, -1, new RecentTxns(500, 0, Zab.txns()));
        discover();
        receive(PacketType.LEADER_INFO, "2147483646.0");
        assertThat(world.take()).containsExactly("5 ACK_EPOCH -1");
        assertThat(role).as("with the history of that epoch it would").isInstanceOf(Synchronizing.class);
    }

    @Test
    void aHoleInWhatIsRestoredEndsTheLinkBeforeAnythingIsWritten() {
        history = new History(0, 0, -1, new RecentTxns(500, 0, Zab.txns()));
        role = new Restoring(Zab.self(1, 3, history), Master.leading(3), LINK, 2, 0);
        receive(PacketType.SNAP, "2.5");
        receive(PacketType.NEW_LEADER, "2.0");
        assertThatThrownBy(() -> {
                    receive(QuorumPacket.of(
                            PacketType.INFORM, z("2.7"), Zab.txn(z("2.7")).payload()));
                    receive(PacketType.UP_TO_DATE, "-1");
                })
                .isInstanceOf(ProtocolViolation.class);
        assertThat(world.take()).containsExactly("5 ACK 2.0");
        role = role.onUnlinked(LINK, "a hole", 0, world);
        assertThat(role).as("another leader may do better").isInstanceOf(Looking.class);
    }

    @Test
    void aServerWithoutDataKeepsOnlyTheLaterTransactionsThatFitIntoItsHeap() {
        history = new History(0, 0, -1, new RecentTxns(500, 0, Zab.txns()));
        history.allowWaiting(1);
        role = new Restoring(Zab.self(1, 3, history), Master.leading(3), LINK, 2, 0);
        receive(PacketType.SNAP, "2.5");
        inform("2.6");
        inform("2.7");
        receive(PacketType.NEW_LEADER, "2.0");
        inform("2.8");
        history.allowWaiting(1 << 20);
        inform("2.9");
        receive(PacketType.UP_TO_DATE, "-1");
        assertThat(history.end())
                .as("all before NEWLEADER, and nothing after a dropped transaction")
                .isEqualTo(z("2.7"));
    }

    @Test
    void aLearnerStopsAtItsHeapLimitBetweenTwoTicks() {
        history.allowWaiting(1);
        synchronize();
        receive(PacketType.DIFF, "1.3");
        receive(PacketType.NEW_LEADER, "2.0");
        world.take();
        receive(proposal(z("2.1")));
        receive(PacketType.COMMIT, "2.1");
        receive(proposal(z("2.2")));
        assertThat(world.take()).containsExactly("append 2.1", "unlink 5");
    }

    private void inform(String zxid) {
        receive(QuorumPacket.of(PacketType.INFORM, z(zxid), Zab.txn(z(zxid)).payload()));
    }

    @Test
    void aLinkThatEndsBeforeTheLeaderSpeaksIsDialledAgainAndNotForEver() {
        discover();
        int dials = 1;
        for (long nowMs = 0; !(role instanceof Looking) && dials < 100; nowMs += 100) {
            role = role.onUnlinked(LINK, "closed by the other end", nowMs, world);
            role = role.onTick(nowMs + 100, world);
            if (world.take().contains("dial 3")) {
                dials++;
                role = role.onLinked(LINK, 3, nowMs + 100, world);
            }
        }
        assertThat(dials).isEqualTo(5);
        assertThat(role)
                .isInstanceOfSatisfying(
                        Looking.class,
                        looking -> assertThat(looking.why())
                                .isEqualTo("leader 3 disconnected during discovery: closed by the other end"));
    }

    @Test
    void aPeerThatFailedOftenTakesALinkThatEndsAtOnceForAnAnswer() {
        role = new Discovering(Zab.self(1, 3, history), Master.leading(3), 1, true, 0, world);
        role = role.onLinked(LINK, 3, 0, world);
        role = role.onUnlinked(LINK, "closed by the other end", 0, world);
        assertThat(role)
                .isEqualTo(new Looking("leader 3 disconnected during discovery: closed by the other end", true));
    }

    @Test
    void aLeaderThatLeavesWhenItHasSpokenIsNotDialledAgain() {
        discover();
        receive(PacketType.LEADER_INFO, "2.0");
        role = role.onUnlinked(LINK, "closed by the other end", 0, world);
        assertThat(role).isInstanceOf(Looking.class);
    }

    @Test
    void newLeaderIsAcknowledgedWhenTheEpochIsOnDiskBehindAllThatCameBefore() {
        synchronize();
        receive(PacketType.DIFF, "1.5");
        receive(proposal(z("1.4")));
        receive(PacketType.COMMIT, "1.4");
        receive(PacketType.NEW_LEADER, "2.0");
        assertThat(world.take()).containsExactly("append 1.4", "epochs 2 2");
        synced("1.4");
        assertThat(world.take())
                .as("nothing but the acknowledgement of NEWLEADER comes first")
                .isEmpty();
        persisted(2, 2);
        assertThat(world.take()).containsExactly("5 ACK 2.0");
    }

    @Test
    void nothingIsAppliedBeforeUpToDateAndOpenProposalsAreAcknowledgedThen() {
        synchronize();
        receive(PacketType.DIFF, "1.5");
        receive(proposal(z("1.4")));
        receive(PacketType.COMMIT, "1.4");
        receive(proposal(z("2.1")));
        receive(PacketType.NEW_LEADER, "2.0");
        receive(proposal(z("2.2")));
        receive(PacketType.COMMIT, "2.1");
        receive(PacketType.PING, "2.2");
        synced("2.1");
        persisted(2, 2);
        assertThat(world.take()).containsExactly("append 1.4", "append 2.1", "epochs 2 2", "append 2.2", "5 ACK 2.0");
        receive(PacketType.UP_TO_DATE, "-1");
        assertThat(world.take()).containsExactly("5 ACK 2.0", "commit 1.4", "commit 2.1", "5 ACK 2.1");
        assertThat(role).isInstanceOf(Following.class);
        synced("2.2");
        assertThat(world.take()).containsExactly("5 ACK 2.2");
    }

    @Test
    void itIsBehindByWhatTheLeaderHasProposedAndNobodyHasCommittedHere() {
        synchronize();
        receive(PacketType.DIFF, "1.3");
        receive(PacketType.NEW_LEADER, "2.0");
        persisted(2, 2);
        receive(PacketType.UP_TO_DATE, "-1");
        assertThat(role)
                .isInstanceOfSatisfying(
                        InSync.class, learner -> assertThat(learner.behind()).isZero());
        receive(PacketType.PING, "2.3");
        assertThat(((InSync) role).behind()).isEqualTo(3);
        receive(proposal(z("2.1")));
        receive(PacketType.COMMIT, "2.1");
        assertThat(((InSync) role).behind()).isEqualTo(2);
    }

    /** Leaders of release 3.9 send such. Looked at one by one for each commit, these would take minutes. */
    @Test
    void aDiffMayHaveHundredsOfThousandsOfTransactions() {
        int count = 200_000;
        synchronize();
        receive(PacketType.DIFF, "1." + (3 + count));
        for (int i = 1; i <= count; i++) {
            receive(proposal(z("1." + (3 + i))));
            receive(PacketType.COMMIT, "1." + (3 + i));
        }
        receive(PacketType.NEW_LEADER, "2.0");
        persisted(2, 2);
        world.take();
        receive(PacketType.UP_TO_DATE, "-1");
        assertThat(world.take())
                .hasSize(1 + count)
                .startsWith("5 ACK 2.0", "commit 1.4")
                .endsWith("commit 1." + (3 + count));
        assertThat(history.outstandingCount()).isZero();
    }

    @Test
    void aCutWaitsForTheDiskBeforeTheRestIsTaken() {
        synchronize();
        receive(PacketType.TRUNC, "1.2");
        receive(proposal(z("2.1")));
        receive(PacketType.COMMIT, "2.1");
        receive(PacketType.NEW_LEADER, "2.0");
        assertThat(world.take()).containsExactly("truncate 1.2");
        history.onTruncated(z("1.2"));
        role = role.onTruncated(0, world);
        assertThat(world.take()).containsExactly("append 2.1", "epochs 2 2");
        assertThat(history.end()).isEqualTo(z("2.1"));
    }

    @Test
    void aSnapshotReplacesTheHistoryAndWhatItContainsIsPassedOver() {
        synchronize();
        receive(PacketType.SNAP, "2.2");
        receive(proposal(z("2.2")));
        receive(proposal(z("2.3")));
        receive(PacketType.COMMIT, "2.2");
        receive(PacketType.COMMIT, "2.3");
        assertThat(world.take()).containsExactly("save 2.2", "append 2.3");
    }

    /** Such a snapshot would erase a write that this follower has committed before its leader did. */
    @Test
    void aRequestedSnapshotMayNotEndBeforeTheLog() {
        history = new History(2, 2, z("2.7"), new RecentTxns(500, z("2.7"), Zab.txns()));
        role = new Synchronizing(Zab.self(1, 3, history), Master.leading(3), LINK, 2, new LeaderInfo(true, null), 0);

        assertThatThrownBy(() -> receive(PacketType.SNAP, "2.6")).isInstanceOf(ProtocolViolation.class);
        assertThat(world.take()).isEmpty();
        receive(PacketType.SNAP, "2.7");
        assertThat(world.take()).containsExactly("save 2.7");
    }

    /** ZooKeeper sends both if it has not yet committed the end of the follower's log. */
    @ParameterizedTest
    @CsvSource({"TRUNC", "SNAP"})
    void aFollowerKeepsTheTransactionsOfItsLeadersEpoch(PacketType type) {
        history = new History(2, 2, z("2.7"), new RecentTxns(500, z("2.7"), Zab.txns()));
        role = new Synchronizing(Zab.self(1, 3, history), Master.leading(3), LINK, 2, new LeaderInfo(false, null), 0);

        assertThatThrownBy(() -> receive(type, "2.6"))
                .isInstanceOf(ProtocolViolation.class)
                .hasMessageContaining("up to 0x200000007, which this leader may still commit");
        assertThat(world.take()).isEmpty();
    }

    @Test
    void theStartOfAnEpochIsNoTransactionToKeep() {
        history = new History(2, 2, z("2.0"), new RecentTxns(500, z("2.0"), Zab.txns()));
        role = new Synchronizing(Zab.self(1, 3, history), Master.leading(3), LINK, 2, new LeaderInfo(false, null), 0);

        receive(PacketType.SNAP, "1.9");
        assertThat(world.take()).containsExactly("save 1.9");
    }

    @ParameterizedTest
    @CsvSource({"TRUNC", "SNAP"})
    void aServerRefusesToGoBackBeforeWhatItServedAndRejoinsByANewerSnapshot(PacketType type) {
        history.onServed();
        synchronize();
        assertThatThrownBy(() -> receive(type, "1.2"))
                .isInstanceOf(ProtocolViolation.class)
                .hasMessageContaining("would remove committed transactions up to 0x100000003");
        assertThat(world.take()).isEmpty();

        discover();
        receive(PacketType.LEADER_INFO, "2.0");
        receive(PacketType.SNAP, "2.0");
        assertThat(world.take()).containsExactly("5 ACK_EPOCH -1", "save 2.0");
    }

    @Test
    void whateverIsOutOfOrderEndsTheSynchronization() {
        synchronize();
        assertThatThrownBy(() -> receive(proposal(z("1.4")))).isInstanceOf(ProtocolViolation.class);
        receive(PacketType.DIFF, "1.9");
        assertThatThrownBy(() -> receive(proposal(z("1.5")))).isInstanceOf(ProtocolViolation.class);
        assertThatThrownBy(() -> receive(proposal(z("1.3")))).isInstanceOf(ProtocolViolation.class);
        receive(proposal(z("1.4")));
        receive(proposal(z("1.5")));
        assertThatThrownBy(() -> receive(PacketType.COMMIT, "1.5")).isInstanceOf(ProtocolViolation.class);
        assertThatThrownBy(() -> receive(PacketType.UP_TO_DATE, "-1")).isInstanceOf(ProtocolViolation.class);
        assertThatThrownBy(() -> receive(PacketType.NEW_LEADER, "3.0")).isInstanceOf(ProtocolViolation.class);
    }

    @Test
    void aFollowerAcknowledgesOnlyWhatIsOnDiskAndAppliesWhatIsCommitted() {
        follow();
        receive(proposal(z("2.1")));
        receive(proposal(z("2.2")));
        assertThat(world.take()).containsExactly("append 2.1", "append 2.2");
        receive(PacketType.COMMIT, "2.1");
        assertThat(world.take()).as("a quorum has it, even if we have not").containsExactly("commit 2.1");
        synced("2.2");
        assertThat(world.take()).containsExactly("5 ACK 2.1", "5 ACK 2.2");
        assertThatThrownBy(() -> receive(PacketType.COMMIT, "2.3")).isInstanceOf(ProtocolViolation.class);
        assertThatThrownBy(() -> receive(PacketType.DIFF, "2.3")).isInstanceOf(ProtocolViolation.class);
    }

    @Test
    void aSilentLeaderIsLeft() {
        follow();
        for (long ms = 20; ms < 1_000; ms += 20) {
            role = role.onTick(ms, world);
        }
        assertThat(role).isInstanceOf(Following.class);
        role = role.onTick(1_000, world);
        assertThat(role).isInstanceOf(Looking.class);
        assertThat(world.take()).containsExactly("unlink 5");
    }

    @Test
    void aSnapshotThatTakesLongIsNoSilenceWhileItMoves() {
        synchronize();
        for (long ms = 1_000; ms <= 10_000; ms += 1_000) {
            role = role.onPartMoved(LINK, ms);
            role = role.onTick(ms, world);
        }
        assertThat(role).isInstanceOf(Synchronizing.class);
        role = role.onTick(11_999, world);
        assertThat(role).isInstanceOf(Synchronizing.class);
        role = role.onTick(12_000, world);
        assertThat(role).isInstanceOf(Looking.class);
    }

    @Test
    void theTimeToWriteAPartOfTheLogIsNoSilenceOfTheLeader() {
        discover();
        receive(QuorumPacket.of(PacketType.LEADER_INFO, z("2.0"), new LeaderInfo(true, null).toBytes()));
        persisted(2, 1);
        receive(PacketType.LOG_PART, "1.3");
        receive(Zab.proposal(z("1.4")));
        receive(PacketType.LOG_PART_END, "0.0");
        history.onLogSynced(z("1.4"));
        role = role.onLogSynced(1_500, world);
        assertThat(((Joining) role).waitingSinceMs()).isEqualTo(1_500);
    }

    @Test
    void whileItSavesItAnswersPingsOfALeaderThatTakesThemAsLongAsItsDiskMoves() {
        discover();
        receive(QuorumPacket.of(PacketType.LEADER_INFO, z("2.0"), new LeaderInfo(true, null).toBytes()));
        persisted(2, 1);
        receive(PacketType.SNAP, "2.2");
        world.take();
        receive(PacketType.PING, "2.2");
        assertThat(world.take())
                .as("before NEWLEADER there is nothing to wait for")
                .isEmpty();
        receive(PacketType.NEW_LEADER, "2.0");
        world.take();
        receive(PacketType.PING, "2.2");
        assertThat(world.take()).as("nothing was written").isEmpty();
        role = role.onDiskMoved(0);
        receive(PacketType.PING, "2.2");
        receive(PacketType.PING, "2.2");
        assertThat(world.take()).containsExactly("5 PING 2.2");
        history.onSnapshotSaved(z("2.2"));
        persisted(2, 2);
        assertThat(world.take()).containsExactly("5 ACK 2.0");
    }

    @Test
    void whileItWritesALongDiffItSaysThatItsDiskGetsOn() {
        discover();
        receive(QuorumPacket.of(PacketType.LEADER_INFO, z("2.0"), new LeaderInfo(true, null).toBytes()));
        persisted(2, 1);
        receive(PacketType.DIFF, "1.5");
        receive(Zab.proposal(z("1.4")));
        receive(Zab.proposal(z("1.5")));
        receive(PacketType.NEW_LEADER, "2.0");
        world.take();
        history.onLogSynced(z("1.4"));
        role = role.onLogSynced(0, world);
        receive(PacketType.PING, "1.5");
        assertThat(world.take()).containsExactly("5 PING 1.5");
    }

    @Test
    void whileItSavesItAnswersNoPingOfOtherLeaders() {
        synchronize();
        receive(PacketType.SNAP, "2.2");
        receive(PacketType.NEW_LEADER, "2.0");
        world.take();
        role = role.onDiskMoved(0);
        receive(PacketType.PING, "2.2");
        assertThat(world.take()).isEmpty();
    }

    @Test
    void withoutRoomItAppliesOnlyWhatAnEstablishedLeaderHasCommitted() {
        history.allowWaiting(1);
        synchronize();
        receive(PacketType.DIFF, "1.4");
        receive(proposal(z("1.4")));
        receive(PacketType.COMMIT, "1.4");
        receive(PacketType.NEW_LEADER, "2.0");
        synced("1.4");
        persisted(2, 2);
        world.take();
        assertThat(role.onTick(0, world)).isSameAs(role);
        assertThat(world.take()).isEmpty();

        receive(proposal(z("2.1")));
        receive(proposal(z("2.2")));
        receive(PacketType.COMMIT, "2.1");
        assertThat(role.onTick(0, world)).isSameAs(role);
        receive(PacketType.UP_TO_DATE, "-1");
        assertThat(world.take()).containsExactly("append 2.1", "append 2.2", "unlink 5");
        synced("2.2");
        assertThat(((Looking) role.onTick(0, world)).failed())
                .as("a pause before it comes back")
                .isFalse();
        assertThat(world.take()).containsExactly("commit 1.4", "commit 2.1");
    }

    @Test
    void withoutRoomForWhatComesDuringACutItLeaves() {
        history.allowWaiting(1);
        synchronize();
        receive(PacketType.TRUNC, "1.2");
        receive(proposal(z("2.1")));
        assertThat(role.onTick(0, world)).isInstanceOf(Looking.class);
        assertThat(world.take()).containsExactly("truncate 1.2", "unlink 5");
    }

    private void discover() {
        history.gracePromise().release(); // These leaders are ZooKeeper, and the server has not just started.
        role = new Discovering(Zab.self(1, 3, history), Master.leading(3), 1, false, 0, world);
        role = role.onLinked(LINK, 3, 0, world);
        world.take();
    }

    private void synchronize() {
        discover();
        receive(PacketType.LEADER_INFO, "2.0");
        persisted(2, 1);
        world.take();
    }

    private void follow() {
        synchronize();
        receive(PacketType.DIFF, "1.3");
        receive(PacketType.NEW_LEADER, "2.0");
        persisted(2, 2);
        receive(PacketType.UP_TO_DATE, "-1");
        world.take();
    }

    private void receive(PacketType type, String zxid) {
        receive(QuorumPacket.of(type, z(zxid)));
    }

    private void receive(QuorumPacket packet) {
        role = role.onPacket(LINK, packet, 0, world);
    }

    private void persisted(long accepted, long current) {
        history.onEpochsPersisted(accepted, current);
        role = role.onEpochsPersisted(0, world);
    }

    private History history() {
        return history;
    }

    private void synced(String zxid) {
        history.onLogSynced(z(zxid));
        role = role.onLogSynced(0, world);
    }
}
