package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.Reconfig;
import io.paddock.server.storage.SimDisk.Loss;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Following;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.Observing;
import io.paddock.server.zab.Synchronizing;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Observers that connect to observer masters, and observers without a log: hazard H15. */
class ObserverScenarioTest {

    private static final long[] ALL = {1, 2, 3, 4, 5, 6};

    private Stage stage = Stage.of(Members.majority(3, 3), 0, Variant.OBSERVER_MASTERS);

    /** Observers come when the followers are ready: 4 and 6 then have the same master. */
    private SimPeer ensemble() {
        stage.boot(1, 2, 3);
        stage.leaderOf(1, 2, 3);
        stage.boot(4, 5, 6);
        return stage.leaderOf(ALL);
    }

    private long masterOf(long sid) {
        return ((InSync) stage.peer(sid).replicaRole()).master().sid();
    }

    private SimNetwork network() {
        return stage.simulation().world().network();
    }

    @Test
    void observersDoNotTryTheLeaderThatHasJustHung() {
        SimPeer hung = ensemble();
        hung.pause(60_000);
        stage.await("the observers lose their masters", () -> !stage.peer(4).serves());

        stage.await("the observers serve again", () -> {
            for (long sid = 4; sid <= 6; sid++) {
                if (stage.peer(sid).replicaRole() instanceof Discovering discovering
                        && discovering.leader() != hung.sid()) {
                    assertThat(discovering.toString()).isNotEqualTo("DISCOVERING " + hung.sid());
                }
            }
            return stage.peer(4).serves()
                    && stage.peer(5).serves()
                    && stage.peer(6).serves();
        });
    }

    /** An observer master closes the connection of an observer that acknowledges a transaction. */
    @Test
    void anObserverAcknowledgesNoTransactionDuringAReconfig() {
        Stage changing = Stage.of(Members.majority(3, 1), 1, Variant.OBSERVER_MASTERS);
        changing.boot(1, 2, 3, 4);
        SimPeer leading = changing.leaderOf(1, 2, 3, 4);
        Probe admin = changing.session(leading);
        changing.pass(100);
        changing.peer(4).kill("to synchronize again");
        // The write commits while the observer writes its epochs. The change needs the slow server, and commits later.
        long leaving = leading.sid() % 3 + 1;
        long slow = leaving % 3 + 1;
        leading.storage().hangUntil(changing.nowMs() + 200);
        changing.peer(leaving).storage().hangUntil(changing.nowMs() + 200);
        changing.peer(4).storage().hangUntil(changing.nowMs() + 400);
        changing.peer(slow).storage().hangUntil(changing.nowMs() + 700);
        admin.create("/a");
        Probe.Request change = admin.send(
                OpCode.RECONFIG,
                new Reconfig(null, Long.toString(leaving), null, -1),
                List.of(new AuthId("super", "")));
        changing.pass(20);
        changing.boot(4);
        SimPeer joining = changing.peer(4);
        changing.await("the observer synchronizes", () -> joining.replicaRole() instanceof Synchronizing);

        changing.await("the synchronization ends", () -> !(joining.replicaRole() instanceof Synchronizing));

        assertThat(change.answered()).isTrue();
        changing.await("the observer serves", joining::serves);
    }

    /** ZOOKEEPER-5088: the master gets the proposal while it synchronizes, and the commit when its observer already serves. */
    @Test
    void anObserverGetsAWriteThatWasProposedBeforeItsMasterSynchronized() {
        Probe.Request write = proposeBeforeTheMasterJoins();
        stage.boot(6);
        stage.leaderOf(6);

        requireWriteAtTheObserver(write);
    }

    @Test
    void anObserverGetsAWriteThatCommitsWhileItSynchronizes() {
        Probe.Request write = proposeBeforeTheMasterJoins();
        stage.boot(6);
        stage.await(
                "the observer gets its DIFF",
                () -> stage.peer(6).replicaRole() instanceof Synchronizing role && role.hasQuorumOfPromises());
        network().cut(6, 1);
        stage.simulation().agenda().after(500, stage::mend);

        requireWriteAtTheObserver(write);
    }

    /** The write waits for the disks of three of five voters. Server 1 is the only master that observer 6 can reach. */
    private Probe.Request proposeBeforeTheMasterJoins() {
        stage = ClientStage.stage(5, 1, Variant.OBSERVER_MASTERS);
        stage.boot(ALL);
        Probe writer = stage.session(stage.leaderOf(ALL));
        stage.pass(100);
        stage.peer(1).kill("to synchronize again");
        stage.peer(6).kill("to synchronize again");
        for (long sid = 2; sid <= 4; sid++) {
            stage.peer(sid).storage().hangUntil(Long.MAX_VALUE);
            network().block(6, sid);
        }
        Probe.Request write = writer.create("/a");
        stage.pass(20);
        stage.boot(1);
        stage.leaderOf(1);
        return write;
    }

    /** No later write follows, which would show the observer a gap and make it synchronize again. */
    private void requireWriteAtTheObserver(Probe.Request write) {
        assertThat(write.answered()).isFalse();
        stage.peer(2).storage().hangUntil(0);
        stage.done(write);
        stage.leaderOf(6);
        stage.pass(100);
        assertThat(masterOf(6)).isEqualTo(1);
        assertThat(stage.has(stage.peer(6), "/a")).isTrue();
    }

    @Test
    void observersSpreadOverTheFollowersAndWriteThroughThem() {
        SimPeer leader = ensemble();
        assertThat(masterOf(4)).isEqualTo(masterOf(6)).isNotEqualTo(masterOf(5));
        assertThat(leader.replicaRole().followership().observers()).isZero();

        Probe reader = stage.session(stage.peer(5));
        stage.done(stage.session(stage.peer(4)).create("/a"));
        stage.await("a sync", reader.sync()::answered);
        assertThat(stage.has(stage.peer(5), "/a")).isTrue();
    }

    @Test
    void anObserverMasterRelaysSessionActivityToTheLeader() {
        SimPeer leader = ensemble();
        SimPeer observer = stage.peer(4);
        Probe probe = Probe.at(observer, 1_000);
        stage.await("a session", probe::isOpen);
        for (int i = 0; i < 20; i++) {
            observer.deliver(() -> observer.process().touch(probe.sessionId()));
            stage.pass(200);
        }
        assertThat(leader.tree().sessions()).containsKey(probe.sessionId());
    }

    /** To the leader both observers are one learner, so it cannot tell that the session has moved. */
    @Test
    void aLateWriteIsDroppedAfterItsSessionMovesBetweenObserversOfOneMaster() {
        assertThatALateWriteIsDropped();
    }

    private void assertThatALateWriteIsDropped() {
        SimPeer leader = ensemble();
        Probe left = stage.session(stage.peer(4));
        Probe bystander = stage.session(stage.peer(4));
        network().cut(4, masterOf(4));
        Probe.Request late = left.create("/late");
        stage.await("the session has moved", Probe.resume(left, stage.peer(6))::isOpen);
        stage.mend();

        stage.done(bystander.create("/next"));
        assertThat(stage.has(leader, "/late")).isFalse();
        assertThat(late.outcome()).isNull();
    }

    @Test
    void withoutMarkersAnObserverMasterRefusesALateWriteOfAMovedSession() {
        stage.withoutMarkers();
        assertThatALateWriteIsDropped();
    }

    @Test
    void anObserverThatIsAheadOfItsNewMasterWaitsForIt() {
        SimPeer leader = ensemble();
        SimPeer observer = stage.peer(4);
        long slow = masterOf(5);
        network().cut(leader.sid(), slow);
        stage.done(stage.session(observer).create("/a"));

        observer.deliver(() -> assertThat(observer.replica().participation().tryObserveThrough(slow))
                .isTrue());
        stage.pass(300);
        assertThat(observer.serves()).isFalse();
        stage.mend();
        stage.leaderOf(ALL);
        assertThat(masterOf(4)).isEqualTo(slow);
        assertThat(stage.has(observer, "/a")).isTrue();
    }

    @Test
    void aMasterThatLosesItsLeaderDisconnectsItsObservers() {
        SimPeer leader = ensemble();
        long master = masterOf(4);
        EnsembleRole before = stage.peer(4).replicaRole();
        network().cut(leader.sid(), master);
        stage.await(
                "the observer master leaves its leader",
                () -> !stage.peer(master).serves());
        stage.pass(20);
        assertThat(stage.peer(4).replicaRole()).isNotSameAs(before);

        stage.leaderOf(4, 5, 6);
        assertThat(masterOf(4)).isEqualTo(masterOf(5));
    }

    @Test
    void anObserverThatReachesNoFollowerConnectsToTheLeader() {
        stage.boot(1, 2, 3);
        long leader = stage.leaderOf(1, 2, 3).sid();
        List.of(1L, 2L, 3L).stream()
                .filter(sid -> sid != leader)
                .forEach(sid -> network().block(4, sid));
        stage.boot(4);
        stage.leaderOf(4);
        assertThat(masterOf(4)).isEqualTo(leader);
    }

    @Test
    void chainedObserversEnterTheNextEpochAtAZxidRollover() {
        stage = Stage.of(
                Members.majority(3, 3), 0, Variant.OBSERVER_MASTERS, new ZabOptions(200, 2_000, 1_000, 500, 20, false));
        ensemble();
        SimPeer observer = stage.peer(4);
        Probe probe = stage.session(observer);
        for (int i = 0; i < 50; i++) {
            stage.done(probe.create("/n" + i));
        }
        assertThat(observer.currentEpochOnDisk())
                .isEqualTo(Zxid.epoch(observer.tree().lastZxid()))
                .isEqualTo(3);
    }

    @Test
    void anObserverStillUsesAnObserverMasterAfterASlowRestore() {
        stage = Stage.of(Members.majority(2, 1), 0, Variant.OBSERVER_MASTERS);
        stage.boot(1, 2);
        SimPeer leader = stage.leaderOf(1, 2);
        stage.peer(3).wipe();
        stage.boot(3);
        stage.await("server 3 restores", stage.peer(3)::restores);
        stage.peer(3).storage().hangUntil(stage.nowMs() + 800);
        stage.leaderOf(3);
        assertThat(masterOf(3)).isNotEqualTo(leader.sid());
    }

    private SimPeer observerWithoutALog() {
        stage = Stage.of(Members.majority(3, 1), 1, new Variant(Variant.observerOptions(false, false), 0));
        stage.boot(1, 2, 3, 4);
        stage.leaderOf(1, 2, 3, 4);
        SimPeer observer = stage.peer(4);
        stage.done(stage.session(observer).create("/a"));
        stage.pass(100);
        assertThat(observer.durable().zxid).isLessThan(observer.tree().lastZxid());
        return observer;
    }

    @Test
    void anObserverWithoutALogWritesItsTreeBeforeItVotes() {
        SimPeer observer = observerWithoutALog();
        Reconfig promotion = new Reconfig(Members.line(4, true), null, null, -1);
        stage.done(stage.session(stage.peer(1)).send(OpCode.RECONFIG, promotion, List.of(new AuthId("super", ""))));
        stage.await("the former observer follows", () -> observer.replicaRole() instanceof Following);

        stage.powerOff(4, Loss.NOTHING_SURVIVES);
        stage.boot(4);
        assertThat(stage.has(observer, "/a")).isTrue();
    }

    /** Somebody may make it a voter by editing its file: with the newest epoch and an old history it could win. */
    @Test
    void anObserverWithoutALogClaimsNoLaterEpochOnItsDisk() {
        SimPeer observer = observerWithoutALog();
        long epoch = observer.currentEpochOnDisk();
        stage.leaderOf(4).kill("for another epoch");
        stage.await(
                "the observer joins the next leader",
                () -> observer.replicaRole() instanceof Observing now && now.epoch() > epoch);
        assertThat(observer.currentEpochOnDisk()).isEqualTo(epoch);
    }
}
