package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.SetData;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks which requests wait for a hung disk or for readers that hold a server's tree lock, and which requests do not.
 */
class WaitingScenarioTest {

    private static final long STALL_MS = 3_000;

    /** For all that is not stalled. */
    private static final long SOON_MS = 500;

    /** Well below a tenth of tickTime, after which a replica waits for its readers. */
    private static final long BRIEFLY_MS = 50;

    private final Stage stage = new Stage(3, 1, ZabOptions.of(2_000, 10, 5));
    private final SimPeer leader = boot();
    private final SimPeer follower = stage.peer(leader.sid() == 1 ? 2 : 1);
    private final SimPeer observer = stage.peer(4);

    private SimPeer boot() {
        stage.boot(1, 2, 3, 4);
        return stage.leaderOf(1, 2, 3, 4);
    }

    private void hangAllDisks() {
        stage.simulation().peers().values().forEach(peer -> peer.storage().hangUntil(stage.nowMs() + STALL_MS));
    }

    private Probe.Request proposed(Probe.Request write) {
        stage.pass(SOON_MS);
        assertThat(leader.replica().outstanding()).isPositive();
        return write;
    }

    @Test
    void aSyncDoesNotWaitForTheWritesOfOthers() {
        for (SimPeer peer : List.of(leader, follower, observer)) {
            Probe writer = stage.session(peer);
            Probe asking = stage.session(peer);
            hangAllDisks();
            Probe.Request write = proposed(writer.create("/at-" + peer.sid()));

            stage.done(asking.sync());

            assertThat(write.answered()).isFalse();
            stage.done(write);
        }
    }

    @Test
    void aSyncWaitsForTheWritesOfItsSession() {
        for (SimPeer peer : List.of(leader, follower, observer)) {
            Probe writer = stage.session(peer);
            hangAllDisks();
            Probe.Request write = proposed(writer.create("/at-" + peer.sid()));

            stage.done(writer.sync());

            assertThat(write.answered()).isTrue();
        }
    }

    /** A SYNC does not say which sync it answers. */
    @Test
    void aLearnerDoesNotMistakeAnotherSessionsSyncResponseForAWriters() {
        Probe writer = stage.session(follower);
        Probe other = stage.session(follower);
        hangAllDisks();
        Probe.Request write = proposed(writer.create("/a"));

        Probe.Request first = writer.sync();
        Probe.Request second = other.sync();
        stage.done(first);

        assertThat(write.answered()).isTrue();
        stage.done(second);
    }

    @Test
    void aSyncAtTheLeaderOvertakesTheSyncOfAWritingSession() {
        Probe writer = stage.session(leader);
        Probe other = stage.session(leader);
        hangAllDisks();
        proposed(writer.create("/a"));

        Probe.Request first = writer.sync();
        stage.done(other.sync());

        assertThat(first.answered()).isFalse();
    }

    @Test
    void aSyncSeesTheCloseOfASessionWhoseReconnectWasRefused() {
        for (SimPeer peer : List.of(leader, follower)) {
            Probe ending = stage.session(peer);
            Probe reader = stage.session(peer);
            stage.done(ending.createEphemeral("/lock"));
            hangAllDisks();
            proposed(ending.send(OpCode.CLOSE_SESSION, new CloseSession()));
            stage.await("the closed session is refused", Probe.resume(ending, peer)::isRefused);

            stage.done(reader.sync());

            assertThat(stage.has(peer, "/lock")).isFalse();
        }
    }

    @Test
    void theReadersOfALeaderDelayOnlyItsOwnClients() {
        Probe here = stage.session(leader);
        Probe there = stage.session(follower);
        leader.longReaders().stay(STALL_MS);

        Probe.Request own = here.create("/a");
        stage.pass(BRIEFLY_MS);
        stage.done(there.create("/a/b"));
        stage.done(there.sync());
        Probe.Request sync = here.sync();
        stage.pass(BRIEFLY_MS);

        assertThat(own.answered() || sync.answered()).isFalse();
        stage.done(own);
        stage.done(sync);
        assertThat(stage.has(leader, "/a/b")).isTrue();
    }

    @Test
    void theBacklogOfCommitsThatWaitForReadersIsBounded() {
        Probe there = stage.session(follower);
        stage.done(there.create("/a"));
        leader.longReaders().stay(STALL_MS);
        long before = leader.tree().lastZxid();

        for (int i = 0; i < 3; i++) {
            assertThat(leader.tree().lastZxid()).isEqualTo(before);
            stage.done(there.send(OpCode.SET_DATA, new SetData(Path.of("/a"), new byte[900_000], -1)));
        }

        assertThat(leader.tree().lastZxid()).isEqualTo(before + 3);
    }

    @Test
    void aChangedQuotaWaitsForTheReadersOfTheLeader() {
        Probe there = stage.session(follower);
        leader.longReaders().stay(STALL_MS);

        stage.done(there.create("/zookeeper/quota/a"));

        assertThat(stage.has(leader, "/zookeeper/quota/a")).isTrue();
    }
}
