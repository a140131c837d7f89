package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.peer.ObserverOptions;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A leader passes its leadership to a follower without an election. */
class TransferScenarioTest {

    /** Long timeouts, so that no failure detection interferes with a transfer. */
    private static final ZabOptions PATIENT =
            new ZabOptions(200, 10_000, 10_000, 10_000, 500, ZabOptions.COUNTER_MAX, false, true, true, true);

    private Stage stage = new Stage(3, 1, PATIENT);

    private SimPeer thirdLeads() {
        stage.boot(3, 2, 1, 4);
        SimPeer leader = stage.leaderOf(1, 2, 3, 4);
        assertThat(leader.sid()).isEqualTo(3);
        return leader;
    }

    private LeaderTransfer transfer(SimPeer leader, long successor) {
        AtomicReference<LeaderTransfer> started = new AtomicReference<>();
        leader.deliver(() -> started.set(leader.replica().participation().transferLeadership(successor)));
        stage.await("the transfer starts", () -> started.get() != null);
        return started.get();
    }

    private LeaderTransfer awaitEnd(LeaderTransfer transfer) {
        stage.await(
                "the transfer ends", () -> transfer.failure() != null || transfer.successor() != LeaderTransfer.ANY);
        return transfer;
    }

    @Test
    void theNamedFollowerLeadsAlthoughAnElectionWouldChooseAnother() {
        SimPeer leader = thirdLeads();
        stage.done(stage.session(leader).create("/a"));

        assertThat(awaitEnd(transfer(leader, 1)).successor()).isEqualTo(1);

        stage.await("the successor leads", stage.peer(1)::leads);
        assertThat(stage.leaderOf(1, 2, 3, 4).sid()).isEqualTo(1);
        assertThat(stage.peer(1).currentEpochOnDisk()).isEqualTo(2);
        stage.done(stage.session(stage.peer(4)).create("/a/b"));
    }

    @Test
    void aTransferWaitsUntilTheSuccessorHasEveryTransaction() {
        SimPeer leader = thirdLeads();
        Probe probe = stage.session(leader);
        stage.peer(1).storage().hangUntil(stage.nowMs() + 600);
        stage.done(probe.create("/a"));

        LeaderTransfer transfer = transfer(leader, 1);
        stage.pass(200);
        assertThat(leader.leads()).isTrue();

        assertThat(awaitEnd(transfer).successor()).isEqualTo(1);
        stage.await("the successor leads", stage.peer(1)::leads);
        assertThat(stage.has(stage.peer(1), "/a")).isTrue();
    }

    @Test
    void writesWaitForATransferAndContinueWhenTheSuccessorHangs() {
        SimPeer leader = thirdLeads();
        Probe probe = stage.session(stage.peer(2));
        stage.pass(100);
        stage.peer(1).pause(5_000);

        LeaderTransfer transfer = transfer(leader, 1);
        Probe.Request write = probe.create("/a");
        stage.pass(LeaderTransfer.TIMEOUT_MS / 2);
        assertThat(write.answered()).isFalse();
        assertThat(transfer(leader, 2).failure()).contains("in progress");

        assertThat(awaitEnd(transfer).failure()).contains("server 1", "within 1000 ms");
        stage.done(write);
        assertThat(leader.leads()).isTrue();
    }

    @Test
    void aTransferWithoutATargetSkipsAFollowerThatHangs() {
        SimPeer leader = thirdLeads();
        for (int round = 0; round < 6; round++) {
            long hangs = 1 + (leader.sid() + round / 3) % 3;
            long healthy = 6 - hangs - leader.sid();
            stage.peer(hangs).pause(2_000);
            assertThat(awaitEnd(transfer(leader, LeaderTransfer.ANY)).successor())
                    .isEqualTo(healthy);
            stage.pass(3_000);
            leader = stage.leaderOf(1, 2, 3, 4);
            assertThat(leader.sid()).isEqualTo(healthy);
        }
    }

    @Test
    void aTransferToAServerThatCannotLeadIsRefused() {
        SimPeer leader = thirdLeads();
        stage.peer(1).kill("stopped");
        stage.pass(100);

        assertThat(transfer(leader, 1).failure()).isEqualTo("server 1 is not a synchronized follower");
        assertThat(transfer(leader, 4).failure()).isEqualTo("server 4 is an observer");
        assertThat(transfer(leader, 9).failure()).isEqualTo("server 9 is not a member of the ensemble");
        stage.done(stage.session(leader).create("/a"));
    }

    @Test
    void anElectionFollowsIfTheSuccessorDiesAfterTheTransfer() {
        awaitEnd(transfer(thirdLeads(), 1));
        stage.peer(1).kill("just after the transfer");
        stage.pass(100);

        stage.done(stage.session(stage.leaderOf(2, 3, 4)).create("/a"));
    }

    @Test
    void aTransferWorksAgainstThePreferenceOfTheOracle() {
        stage = Stage.of(Members.majority(2, 0), 0, new Variant(ObserverOptions.DEFAULTS, 1));
        stage.boot(1, 2);
        stage.leaderOf(1, 2);
        stage.peer(2).kill("test");
        stage.await("server 1 leads alone", stage.peer(1)::leads);
        stage.boot(2);

        assertThat(awaitEnd(transfer(stage.leaderOf(1, 2), LeaderTransfer.ANY)).successor())
                .isEqualTo(2);

        stage.await("the successor leads", stage.peer(2)::leads);
        stage.done(stage.session(stage.leaderOf(1, 2)).create("/a"));
    }
}
