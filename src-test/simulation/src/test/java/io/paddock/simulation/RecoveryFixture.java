package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.recovery.OtherHistories;
import io.paddock.server.storage.recovery.EpochFiles;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;

/** The ensemble and the steps that the scenarios of recoveries and restores share (H52, H54, H55, S17, L2). Owned by the test's thread. */
abstract class RecoveryFixture {

    static final Ensemble USUAL = Members.majority(3, 0);
    static final List<Long> ALL = List.of(1L, 2L, 3L);

    Stage stage;
    Disaster disaster;
    List<SimPeer> peers;
    SimSnapshot backup;
    SessionScope scope = SessionScope.GLOBAL;
    Variant variant = Variant.WAITS_FOR_ALL_VOTERS;

    void start(int voters, int observers, long epoch) throws IOException {
        stage = Stage.of(Members.majority(voters, observers), 0, variant);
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
    void loseEnsemble() throws IOException {
        start(3, 0, 255);
        for (int i = 0; i < 3; i++) {
            peers.forEach(SimPeer::crash);
            stage.boot(2, 3);
            assertThat(disaster.tryLock(stage.leaderOf(2, 3))).isPositive();
        }
        peers.forEach(SimPeer::crash);
    }

    void recover(long survivor, List<Long> voters) throws IOException {
        disaster.recover(stage.peer(survivor), voters, List.of(), Disaster.NO_CRASH);
    }

    void requireAllRecovered() {
        peers.forEach(SimPeer::boot);
        disaster.requireRecovered(peers);
    }

    /** Leaves that server stopped, with the snapshot of server 1 and no later epoch. */
    void fetchOnly(long sid) {
        stage.boot(1, sid);
        stage.await("the transfer", stage.peer(sid)::restores);
        stage.await("the end of the transfer", () -> !stage.peer(sid).restores());
        peers.forEach(SimPeer::crash);
        assertThat(disaster.isRecovered(stage.peer(sid))).isTrue();
    }

    void requireNoLeaderAmong(long... sids) {
        stage.boot(sids);
        stage.pass(8_000);
        assertThat(peers).noneMatch(SimPeer::serves);
    }

    boolean join(long sid, long source, boolean discard) throws IOException {
        return disaster.join(stage.peer(sid), stage.peer(source), discard, Disaster.NO_CRASH);
    }

    void restartWith(Ensemble list, long... sids) {
        for (long sid : sids) {
            stage.peer(sid).kill("gets another zoo.cfg");
            stage.peer(sid).edit(list);
        }
        stage.boot(sids);
    }

    /** Server 1 is the only voter, and the others observe. Returns their list. */
    Ensemble recoverWithOneVoter() throws IOException {
        loseEnsemble();
        recover(1, List.of(1L));
        restartWith(stage.peer(1).ensemble(), 1, 2, 3);
        requireAllRecovered();
        return stage.peer(1).ensemble();
    }

    /** The first attempt on server 3 has that epoch. Servers 1 and 2 serve the second. */
    void recoverTwice(long abandonedEpoch) throws IOException {
        loseEnsemble();
        stage.peer(3).clock().jumpWall(3_600_000); // Its cutoff must not be what protects the second.
        disaster.recoverInVain(stage.peer(3), ALL, abandonedEpoch);
        stage.peer(3).clock().jumpWall(0);
        recover(1, ALL);
        stage.boot(1, 2);
        disaster.requireRecovered(peers.subList(0, 2));
    }

    void loseDynamicEnsemble() {
        stage = Stage.ofChangingMembers(3, 1);
        disaster = new Disaster(stage);
        peers = ALL.stream().map(stage::peer).toList();
        stage.boot(1, 2, 3);
        disaster.tryLock(stage.leaderOf(1, 2, 3));
        stage.pass(100);
        peers.forEach(SimPeer::crash);
    }

    List<OtherHistories.Server> otherHistories(long sid) {
        return stage.peer(sid).replica().participation().otherHistories();
    }
}
