package io.paddock.simulation;

import static io.paddock.server.space.DiskLevel.DELETES_ONLY;
import static io.paddock.server.space.DiskLevel.NORMAL;
import static io.paddock.server.space.DiskLevel.NO_GROWTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import io.paddock.common.protocol.Delete;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.Establishing;
import io.paddock.server.zab.LeaderTransfer;
import io.paddock.server.zab.ages.Grace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One full disk stops no write, and the wait for a quorum with space harms no client. */
class FullDiskScenarioTest {

    /** Longer than any wait for disk space. */
    private static final long WRITING_MS = 5_000;

    private Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    private ClientStage clients;

    private SteadyWriter startWritingAt(long sid) {
        clients = new ClientStage(stage);
        return new SteadyWriter(stage.simulation(), new Luck(sid), stage.peer(sid));
    }

    private LeaderTransfer transfer(long successor) {
        List<LeaderTransfer> started = new ArrayList<>();
        SimPeer leader = stage.leaderOf();
        leader.deliver(() -> started.add(leader.replica().participation().transferLeadership(successor)));
        stage.pass(1_200);
        return started.get(0);
    }

    /** Restarts a server, and keeps it from finishing its synchronization for that long. */
    private void catchUpSlowly(long sid, long ms) {
        stage.peer(sid).kill("to fall behind");
        stage.pass(500);
        stage.boot(sid);
        clients.hangDisks(ms, sid);
    }

    @Test
    void aLeaderWithAFullDiskWaitsForTheServerThatCatchesUp() {
        SteadyWriter writer = startWritingAt(2);
        catchUpSlowly(1, 1_500);
        stage.peer(3).space().setDisk(DELETES_ONLY);

        writer.finishAfter(WRITING_MS);
        assertThat(stage.peer(3).leads()).isFalse();
    }

    @Test
    void aLeaderWaitsForTheServerThatCatchesUpWhenTheOtherFollowerIsFull() {
        SteadyWriter writer = startWritingAt(3);
        catchUpSlowly(1, 1_500);
        stage.peer(2).space().setDisk(NO_GROWTH);

        writer.finishAfter(WRITING_MS);
        assertThat(stage.peer(3).leads()).isTrue();
    }

    @Test
    void aSuccessorWhoseFirstQuorumHasTheFullDiskWaitsForTheThirdServer() {
        SteadyWriter writer = startWritingAt(3);
        clients.hangDisks(800, 1);
        stage.pass(50);
        stage.peer(3).space().setDisk(NO_GROWTH);

        writer.finishAfter(WRITING_MS);
        assertThat(stage.peer(2).leads()).isTrue();
    }

    @Test
    void anElectedLeaderWithAFullDiskHandsOverBeforeItRefusesAWrite() {
        stage = ClientStage.stage(5, 0, Variant.USUAL);
        clients = new ClientStage(stage);
        stage.peer(4).space().setDisk(DELETES_ONLY);
        ClientSession client = clients.connect(1);
        clients.settle();
        stage.peer(5).kill("so that server 4 wins the election");
        stage.pass(10);
        List<Integer> errors = new ArrayList<>();
        client.send(ClientStage.createRequest(Path.of("/n")), response -> errors.add(response.err()));
        stage.await("server 4 leads", stage.peer(4)::leads);

        clients.requireKept(client);
        assertThat(errors).containsExactly(0);
        assertThat(stage.peer(4).leads()).isFalse();
    }

    /** Server 2 stands for release 1.3.0. Its first quorum has the full disk, and server 3 will start bound (decision 0051). */
    private SteadyWriter electOlderLeaderBesideAFullDisk() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ServerOptions.SHIPPED.zab());
        stage.peer(2).closesConnections(1);
        SteadyWriter writer = startWritingAt(3);
        stage.peer(1).space().setDisk(NO_GROWTH);
        stage.pass(2 * Grace.EXTRA_MS_MAX);
        stage.peer(3).kill("to restart");
        stage.await("server 2 is elected", () -> stage.peer(2).replicaRole() instanceof Establishing);
        return writer;
    }

    /** The voters would wait for server 1 as their leader, and no server would serve meanwhile. */
    @Test
    void aFullLeaderPassesOverAnOlderFollowerThatHasJustJoined() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ServerOptions.SHIPPED.zab());
        stage.peer(1).closesConnections(1);
        SteadyWriter writer = startWritingAt(3);
        stage.peer(1).kill("so that the next leader binds the voters");
        assertThat(transfer(2).successor()).isEqualTo(2);
        stage.boot(1);
        stage.await("server 1 serves", stage.peer(1)::serves);
        assertThat(transfer(1).failure()).contains("runs an older release");

        stage.peer(2).space().setDisk(NO_GROWTH);
        stage.pass(500);
        assertThat(stage.peer(3).leads()).isTrue();
        writer.finishAfter(WRITING_MS);
    }

    @Test
    void aRestartedVoterJoinsAnEstablishedOlderLeaderBeforeItRefusesAWrite() {
        SteadyWriter writer = electOlderLeaderBesideAFullDisk();
        stage.await("server 2 leads", stage.peer(2)::leads);
        stage.boot(3);

        writer.finishAfter(WRITING_MS);
    }

    @Test
    void aVoterStopsWaitingWhenOthersHaveEstablishedTheOlderLeader() {
        SteadyWriter writer = electOlderLeaderBesideAFullDisk();
        clients.hangDisks(700, 1);
        stage.boot(3);
        stage.pass(600);
        assertThat(stage.peer(2).replicaRole()).isInstanceOf(Establishing.class);
        assertThat(stage.peer(3).replicaRole()).isInstanceOf(Discovering.class);

        writer.finishAfter(WRITING_MS);
    }

    @Test
    void aTransferThatFailsIsRepeatedWhileTheWritesWait() {
        SteadyWriter writer = startWritingAt(3);
        clients.hangDisks(1_300, 1, 2);
        stage.pass(50);
        stage.peer(3).space().setDisk(DELETES_ONLY);

        stage.pass(1_800);
        assertThat(stage.peer(3).leads()).isFalse();
        writer.finishAfter(WRITING_MS);
    }

    /** The leader starts the first transfer before it learns that the only Paddock follower has a full disk too. */
    @Test
    void aTransferThatLostItsSuccessorIsRepeatedWhenSpaceReturns() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ServerOptions.SHIPPED.zab());
        stage.peer(2).space().imitateZooKeeper();
        clients = new ClientStage(stage);
        stage.peer(3).space().setDisk(NO_GROWTH);
        stage.peer(1).space().setDisk(DELETES_ONLY);
        stage.pass(1_000);
        assertThat(stage.peer(3).leads()).isTrue();

        stage.peer(1).space().setDisk(NORMAL);
        stage.pass(2_000);
        assertThat(stage.peer(1).leads()).isTrue();
        SpaceFaults.requireAgreement(stage.simulation());
    }

    @Test
    void aTransferNeverChoosesTheFollowerWithAFullDisk() {
        clients = new ClientStage(stage);
        for (long full = 1; full <= 2; full++) {
            stage.peer(full).space().setDisk(NO_GROWTH);
            stage.pass(200);
            assertThat(transfer(full).failure()).contains("server " + full, "disk space");
            assertThat(transfer(LeaderTransfer.ANY).successor()).isEqualTo(3 - full);

            stage.peer(full).space().setDisk(NORMAL);
            assertThat(transfer(3).successor()).isEqualTo(3);
        }
    }

    /** No quorum with space comes. Returns how long a create and the delete behind it take. */
    private long waitInVain(ClientSession client) {
        stage.peer(1).kill("for good");
        stage.peer(3).space().setDisk(NO_GROWTH);
        stage.pass(100);
        long startMs = stage.nowMs();
        List<Integer> errors = new ArrayList<>();
        client.send(ClientStage.createRequest(Path.of("/n")), response -> errors.add(response.err()));
        client.send(new Delete(ClientStage.A, -1), response -> errors.add(response.err()));
        stage.await("both requests have a response", () -> errors.size() == 2);
        assertThat(errors)
                .containsExactly(stage.peer(3).space().options().error().code(), 0);
        return stage.nowMs() - startMs;
    }

    @Test
    void theWaitForDiskSpaceEndsAndDoesNotBeginAgain() {
        clients = new ClientStage(stage);
        ClientSession client = clients.connect(2);
        assertThat(waitInVain(client)).isBetween(2_500L, 3_100L);

        stage.pass(1_000);
        client.send(new Delete(ClientStage.B, -1));
        stage.pass(100);
        assertThat(client.unanswered()).isZero();
    }

    @Test
    void theWaitForDiskSpaceEndsBeforeAClientWouldGiveUpItsConnection() {
        clients = new ClientStage(stage);
        ClientSession client = clients.pinging(clients.connect(2, 1_500));
        assertThat(waitInVain(client)).isLessThanOrEqualTo(500);

        stage.pass(3_000);
        clients.requireConnected(client);
    }

    @Test
    void aSessionThatReconnectsWhileWritesWaitDoesNotExpire() {
        clients = new ClientStage(stage);
        stage.peer(1).kill("for good");
        stage.pass(1_000);
        ClientSession client = clients.connect(3, 6_000);
        client.disconnect();
        stage.pass(5_400);
        stage.peer(2).space().setDisk(NO_GROWTH);
        stage.pass(300);

        client.connect(stage.peer(3), 0);
        stage.pass(3_000);
        clients.requireConnected(client);
    }
}
