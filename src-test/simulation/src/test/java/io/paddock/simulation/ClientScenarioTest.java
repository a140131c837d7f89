package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Exists;
import io.paddock.common.protocol.GetChildren;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Ping;
import io.paddock.common.protocol.SetData;
import io.paddock.common.protocol.Sync;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Schedules for the request pipeline between the socket and the replica. The {@link ClientSession}s check the properties. Each
 * scenario asserts that it has reached the path that it is about.
 */
class ClientScenarioTest {

    private static final Path A = Path.of("/a");
    private static final Path B = Path.of("/b");
    private static final Path C = Path.of("/a/c");
    private static final int LARGE = SimClient.VALUE_BYTES_MAX;

    private final Stage stage = new Stage(3);
    private final List<ClientSession> sessions = new ArrayList<>();
    private SimPeer leader;
    private SimPeer follower;
    /** Connected to the leader. */
    private ClientSession writer;

    @Test
    void readsBetweenWritesKeepTheirPlaceWhenTheEventLoopIsLate() {
        start(ClientBudgets.AMPLE);
        ClientSession client = connect(follower, 0);
        for (int i = 1; i <= 4; i++) {
            client.send(set(A, i));
            client.send(new GetData(A, true));
            client.send(new Sync(Path.ROOT));
            client.send(new Ping());
        }
        for (int i = 0; i < 2; i++) {
            client.send(set(A, LARGE));
            client.send(new GetData(A, true));
        }
        client.send(set(A, 1));
        applyWhileEventLoopIsLate();
        finish(RarePath.READ_LOOKED_UP_BY_REPLICA);
    }

    @Test
    void aWatchOfADeferredReadIgnoresEarlierChanges() {
        start(ClientBudgets.AMPLE);
        ClientSession client = connect(follower, 0);
        client.send(set(A, 1));
        client.send(new GetData(A, true));
        client.send(set(B, 1));
        applyWhileEventLoopIsLate();
        finish(RarePath.READ_LOOKED_UP_BY_REPLICA);
    }

    @Test
    void aSyncThatWaitsForABlockedReadGetsItsZxid() {
        start(budgets(1_000, 0, 0));
        ClientSession client = connect(follower, 0);
        writer.send(set(A, 2_000));
        settle();
        client.socket().stopReading(60_000);
        client.send(new GetData(A, false)); // Its response fills the socket.
        client.send(set(A, 1));
        client.send(new GetData(A, false));
        client.send(new Sync(Path.ROOT));
        stage.pass(50);
        writer.send(set(B, 1));
        stage.pass(50);
        client.socket().stopReading(0);
        finish(RarePath.READER_BLOCKED);
    }

    @Test
    void aStandaloneServerKeepsItsClientsWritesThroughCrashes() {
        Stage alone = new Stage(1);
        Simulation simulation = alone.simulation();
        alone.peer(1).runStandalone();
        simulation.clients(3, budgets(4, 2, 3), 0.1);
        for (int i = 0; i < 4; i++) {
            alone.boot(1);
            alone.pass(1_500);
            alone.peer(1).crash();
        }
        alone.boot(1);
        alone.pass(500);
        simulation.world().workload().heal();
        alone.pass(7_000); // A client may have left a half-open connection, which the server notices up to 6 s later.
        simulation.drainClients();
        assertThat(simulation.world().workload().answers()).isPositive();
    }

    @Test
    void closeSessionWaitsForTheReadsBeforeIt() {
        start(ClientBudgets.AMPLE);
        ClientSession client = connect(follower, 0);
        List<Response> responses = new ArrayList<>();
        client.send(new Create(OpCode.CREATE, C, new byte[1], Acl.OPEN, 1, 0), responses::add);
        client.send(new GetData(C, true), responses::add);
        client.send(new CloseSession(), responses::add);
        applyWhileEventLoopIsLate();
        finish();
        assertThat(responses).extracting(Response::err).containsExactly(0, 0, 0);
    }

    @Test
    void anEventPrecedesTheResponseThatShowsItsChange() {
        start(ClientBudgets.AMPLE);
        ClientSession client = connect(follower, 0);
        client.send(new AddWatch(A, AddWatchMode.PERSISTENT));
        settle();
        client.send(set(A, 1));
        settle();
        eventLoop().hold(true);
        for (int i = 0; i < 10; i++) {
            writer.send(set(A, i));
            settle();
        }
        client.send(new GetData(A, false));
        stage.pass(20);
        eventLoop().hold(false);
        finish();
    }

    @Test
    void anIdleWatcherGetsEachEventOnce() {
        start(ClientBudgets.AMPLE);
        ClientSession parentWatcher = connect(follower, 0);
        ClientSession dataWatcher = connect(follower, 1);
        parentWatcher.send(new GetChildren(A, true));
        dataWatcher.send(new GetData(B, true));
        settle();
        writer.send(set(B, 1));
        writer.send(set(B, 2));
        writer.send(create(C));
        finish();
    }

    @Test
    void watchesSurviveAnElection() {
        start(ClientBudgets.AMPLE);
        ClientSession client = connect(leader, 0);
        client.send(set(B, 1));
        client.send(new GetData(A, true));
        client.send(new GetChildren(A, true));
        client.send(new Exists(C, true));
        client.send(new GetData(B, true));
        client.send(new AddWatch(Path.of("/p"), AddWatchMode.PERSISTENT_RECURSIVE));
        settle();
        client.send(new GetData(A, false));
        leader.kill("to start an election");
        long[] others = stage.simulation().peers().values().stream()
                .filter(SimPeer::isUp)
                .mapToLong(SimPeer::sid)
                .toArray();
        stage.await("the followers notice", () -> !follower.serves());
        SimPeer next = stage.leaderOf(others);
        ClientSession other = connect(next, 0);
        other.send(set(A, 1));
        other.send(create(C));
        other.send(create(Path.of("/p")));
        settle();
        client.connect(follower, 1);
        settle();
        other.send(new Delete(B, -1));
        other.send(set(Path.of("/p"), 1));
        finish(RarePath.EVENT_AFTER_RECONNECT);
    }

    /** Found by simulation: the server also sent NodeChildrenChanged for the watch that the deletion had triggered. */
    @Test
    void aReplayedDeletionUsesUpAChildWatch() {
        start(ClientBudgets.AMPLE);
        ClientSession client = connect(follower, 0);
        client.send(new AddWatch(Path.ROOT, AddWatchMode.PERSISTENT_RECURSIVE));
        for (int i = 0; i < 10; i++) { // A client asks for the replay at half of its reconnects.
            client.send(new GetChildren(B, true));
            settle();
            client.disconnect();
            writer.send(new Delete(B, -1));
            writer.send(create(B));
            settle();
            client.connect(follower, 0);
        }
        finish(RarePath.EVENT_AFTER_RECONNECT);
    }

    @Test
    void pingsAtAFollowerKeepASessionAlive() {
        start(ClientBudgets.AMPLE);
        ClientSession client = connect(follower, 0, 1_000);
        for (int i = 0; i < 12 && !client.isExpired(); i++) {
            if (client.socket() == null) {
                client.connect(follower, 0);
            }
            client.send(new Ping());
            stage.pass(250);
        }
        stage.simulation().requireLiveSessions(0, 0);
        assertThat(client.isEstablished()).isTrue();
    }

    @Test
    void aConnectionIsPausedAtTheOutstandingLimitAndResumed() {
        start(budgets(2, 4, 0));
        ClientSession client = connect(follower, 0);
        ClientSession neighbour = connect(follower, 0);
        leader.pause(100);
        for (int i = 0; i < 20; i++) {
            client.send(set(A, i));
            neighbour.send(set(B, i));
            stage.pass(4);
        }
        finish(RarePath.CONNECTION_PAUSED);
    }

    @Test
    void aLongPipelineIsReadInSeveralIterations() {
        start(budgets(100, 0, 0));
        ClientSession client = connect(follower, 0);
        for (int i = 0; i < 700; i++) {
            client.send(i % 50 == 0 ? set(A, i) : new Exists(A, false));
        }
        finish(RarePath.READ_QUOTA_USED, RarePath.CONNECTION_PAUSED);
    }

    @Test
    void largeReadsWaitWhileSlowClientsHoldTheOutputMemory() {
        start(budgets(1_000, 0, 0));
        ClientSession slow = connect(follower, 0);
        ClientSession client = connect(follower, 1);
        writer.send(set(A, LARGE));
        settle();
        slow.socket().stopReading(200);
        for (int i = 0; i < 4; i++) {
            slow.send(new GetData(A, false));
        }
        stage.pass(20);
        client.send(new GetData(A, false));
        finish(RarePath.OUTPUT_MEMORY_FULL, RarePath.LARGE_RESPONSE);
    }

    @Test
    void aWatcherThatDoesNotReadIsDisconnected() {
        start(budgets(1_000, 0, 0));
        ClientSession client = connect(follower, 0);
        client.send(new AddWatch(A, AddWatchMode.PERSISTENT_RECURSIVE));
        settle();
        client.socket().stopReading(60_000);
        for (int i = 0; i < 20; i++) {
            writer.send(create(A.child(i + "x".repeat(8_000))));
            settle();
        }
        client.socket().stopReading(0);
        finish(RarePath.SLOW_CLIENT_DISCONNECTED);
    }

    @Test
    void theThrottleAdmitsRequestsInOrder() {
        start(budgets(1_000, 0, 2));
        ClientSession client = connect(follower, 0);
        client.send(new GetData(A, false));
        client.send(new GetData(B, false));
        settle();
        for (int i = 0; i < 10; i++) {
            client.send(set(A, i));
            client.send(new GetData(A, false));
            client.send(set(B, i));
        }
        finish(RarePath.THROTTLE_WAIT);
    }

    @Test
    void aClosedConnectionLeavesNoGapInItsWrites() {
        start(budgets(1_000, 0, 6));
        ClientSession client = connect(follower, 0);
        ClientSession neighbour = connect(follower, 0);
        client.send(set(A, LARGE));
        settle();
        client.socket().stopReading(10_000);
        client.send(new GetData(A, false));
        stage.pass(20);
        leader.pause(200);
        client.send(new GetData(A, false));
        client.send(set(B, 1));
        stage.pass(20);
        for (int i = 0; i < 8; i++) {
            neighbour.send(set(A, i));
        }
        stage.pass(20);
        client.send(set(B, 2));
        stage.pass(20);
        client.send(set(B, 3 * LARGE)); // The server closes the connection.
        stage.pass(20);
        client.socket().stopReading(0);
        finish(RarePath.THROTTLE_WAIT, RarePath.READER_BLOCKED, RarePath.LARGE_REQUEST_REFUSED);
    }

    @Test
    void aClientThatDoesNotReadIsBlockedAndDelaysNoOtherClient() {
        start(budgets(1_000, 0, 4));
        ClientSession client = connect(follower, 0);
        ClientSession neighbour = connect(follower, 0);
        writer.send(set(A, 2_000));
        settle();
        client.socket().stopReading(60_000);
        for (int i = 0; i < 40; i++) {
            client.send(new GetData(A, false));
        }
        stage.pass(50);
        neighbour.send(set(B, 1));
        stage.simulation().awaitResponses(List.of(neighbour));
        client.socket().stopReading(0);
        finish(RarePath.READER_BLOCKED);
    }

    @Test
    void deferredReadsOfLargeValuesStayWithinTheirBudget() {
        start(budgets(1_000, 0, 0));
        ClientSession client = connect(follower, 0);
        writer.send(set(A, LARGE));
        settle();
        for (int i = 0; i < 20; i++) {
            client.send(set(B, i));
            client.send(new GetData(A, false));
        }
        applyWhileEventLoopIsLate();
        finish(RarePath.READ_LOOKED_UP_BY_REPLICA);
    }

    @Test
    void aClosedConnectionReturnsItsBudgets() {
        start(budgets(8, 4, 0));
        ClientSession client = connect(follower, 0);
        writer.send(set(A, LARGE));
        settle();
        leader.pause(200);
        client.send(set(B, LARGE));
        client.send(new GetData(A, true));
        client.send(new GetData(A, true));
        client.send(set(B, 1));
        stage.pass(20);
        client.disconnect();
        finish();
    }

    @Test
    void aLargeRequestAboveTheLimitClosesItsConnection() {
        start(budgets(1_000, 0, 0));
        ClientSession client = connect(follower, 0);
        client.send(set(A, LARGE));
        settle();
        for (int i = 0; i < 4; i++) {
            client.send(set(A, LARGE));
        }
        finish(RarePath.LARGE_REQUEST_REFUSED);
    }

    /** Two event loops, small sockets, and memory for two large values. */
    private static ClientBudgets budgets(int outstanding, int spareRequests, int throttle) {
        return new ClientBudgets(
                2, outstanding, spareRequests, throttle, 160 << 10, 160 << 10, 160 << 10, 1 << 10, 80 << 10);
    }

    /** Starts three servers and creates /a and /b. */
    private void start(ClientBudgets budgets) {
        stage.simulation().world().workload().useClientPorts(budgets);
        stage.boot(1, 2, 3);
        leader = stage.leaderOf(1, 2, 3);
        follower = stage.peer(leader.sid() % 3 + 1);
        writer = connect(leader, 0);
        writer.send(create(A));
        settle();
        writer.send(create(B));
        settle();
    }

    private ClientSession connect(SimPeer peer, int loop) {
        return connect(peer, loop, 30_000);
    }

    private ClientSession connect(SimPeer peer, int loop, int timeoutMs) {
        SimWorld world = stage.simulation().world();
        int number = sessions.size();
        ClientSession session =
                new ClientSession("client " + number, world, new Luck(number), timeoutMs, ClientSession.ANYBODY);
        sessions.add(session);
        session.connect(peer, loop);
        stage.await("a session at " + peer, session::isEstablished);
        return session;
    }

    private SimEventLoop eventLoop() {
        return follower.process().clientPort().loop(0);
    }

    /** The follower submits the requests that were sent, and applies them before its event loop runs again. */
    private void applyWhileEventLoopIsLate() {
        leader.pause(30);
        stage.pass(20);
        eventLoop().hold(true);
        follower.longReaders().stay(50); // The follower applies several commits in one batch.
        stage.pass(100);
        eventLoop().hold(false);
    }

    /** Waits until every request is answered and every server has applied it. */
    private void settle() {
        stage.simulation().awaitResponses(sessions);
        stage.pass(30);
    }

    private void finish(RarePath... expected) {
        stage.simulation().drain(sessions);
        assertThat(stage.simulation().world().workload().reached()).containsAll(List.of(expected));
    }

    private static Create create(Path path) {
        return new Create(OpCode.CREATE, path, new byte[1], Acl.OPEN, 0, 0);
    }

    private static SetData set(Path path, int bytes) {
        return new SetData(path, new byte[bytes], -1);
    }
}
