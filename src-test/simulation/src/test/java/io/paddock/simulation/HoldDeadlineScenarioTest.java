package io.paddock.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.protocol.Ping;
import io.paddock.server.zab.InSync;
import io.paddock.server.zab.learner.ActiveSessions;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** How long a server may hold a connection (G4). */
class HoldDeadlineScenarioTest {

    private static final int TIMEOUT_MS = 3_000;
    /** A tick of the replica, and an iteration of the event loop. */
    private static final long CLOSING_MS = 50;

    /** The limit in {@link ActiveSessions}. */
    private static final int SESSIONS_PER_REPORT = 170_000;

    private Stage stage;
    private ClientStage clients;

    @Test
    void aServerThatIsCutOffClosesAThirdOfTheTimeoutBeforeTheExpiry() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = busyClientAt(1);
        stage.isolate(1);
        requireMarginBeforeExpiry(client);
        assertThat(clients.world().workload().reached()).contains(RarePath.HOLD_DEADLINE);
    }

    /** The follower hears its leader for a second longer than the leader hears the reports. */
    @Test
    void aReportOnAOneWayLinkDoesNotCount() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = busyClientAt(1);
        clients.network().cut(1, 3);
        stage.pass(1_000);
        clients.cutOff(1);
        requireMarginBeforeExpiry(client);
    }

    /** The follower keeps its role until the leader drops it at the sync limit, long after the expiry. */
    @Test
    void aFollowerWhosePacketsToTheLeaderAreLostClosesBeforeTheExpiry() {
        start(Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ZabOptions.of(200, 10, 40)));
        ClientSession client = busyClientAt(1);
        clients.network().cut(1, 3);
        requireMarginBeforeExpiry(client);
        assertThat(stage.peer(1).serves()).isTrue();
    }

    /** Confirmations keep arriving, but so late that a ping of the client could no longer save its session. */
    @Test
    void aFollowerOnASlowNetworkClosesBeforeTheExpiry() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.connect(1, 2 * TIMEOUT_MS);
        for (int step = 1; step <= 25; step++) {
            clients.network().congest(step * 60L);
            stage.pass(200);
        }
        if (client.isEstablished()) {
            throw new Broken("G4", client + " is still connected, although its session expires within a second");
        }
    }

    @Test
    void aReportToALeaderWithoutAQuorumDoesNotCount() {
        start(ClientStage.stage(5, 0, Variant.USUAL));
        ClientSession client = busyClientAt(1);
        stage.part(List.of(stage.peer(1), stage.peer(5)));
        requireMarginBeforeExpiry(client);
    }

    @Test
    void aLeaderWithoutAQuorumDoesNotCountItsOwnClientsActivity() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = busyClientAt(3);
        stage.isolate(3);
        requireMarginBeforeExpiry(client);
    }

    @Test
    void aReportThatOnlyAnObserverMasterHasDoesNotCount() {
        start(ClientStage.stage(3, 1, Variant.OBSERVER_MASTERS));
        ClientSession client = busyClientAt(4);
        clients.network().cut(clients.masterOf(4), 3);
        stage.pass(TIMEOUT_MS);
        clients.cutOff(4);
        requireMarginBeforeExpiry(client);
    }

    /** Other sessions fill one report, and the link fails before the next report. */
    @Test
    void anIncompleteReportDoesNotCount() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.connect(1, TIMEOUT_MS);
        stage.pass(TIMEOUT_MS / 2);
        SimPeer follower = stage.peer(1);
        follower.deliver(() -> {
            ActiveSessions heard = ((InSync) follower.replicaRole()).heard();
            LongStream.rangeClosed(1, SESSIONS_PER_REPORT).forEach(id -> heard.heard(id, TIMEOUT_MS));
            follower.process().touch(client.id());
        });
        clients.network().takeCounts();
        stage.await("the report", () -> clients.network().takeCounts().containsKey("1 to 3"));
        stage.pass(5);
        clients.network().cut(1, 3);
        stage.pass(200);
        clients.cutOff(1);
        requireMarginBeforeExpiry(clients.pinging(client));
    }

    /** The leader has a quorum and gets the reports, but it has already proposed the expiry. */
    @Test
    void aReportAfterAProposedExpiryDoesNotCount() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.connect(1, TIMEOUT_MS);
        stage.pass(TIMEOUT_MS - 100);
        clients.hangDisks(1_200, 1, 2, 3);
        stage.await(
                "the leader proposes the expiry", () -> stage.peer(3).replica().outstanding() > 0);
        clients.pinging(client);
        stage.pass(500);
        clients.cutOff(1);
        requireMarginBeforeExpiry(client);
    }

    @Test
    void aCutOffFollowerClosesAConnectionWithARenegotiatedLongerTimeout() {
        start(ClientStage.stage(5, 0, Variant.USUAL));
        ClientSession first = clients.connect(2, TIMEOUT_MS * 2 / 3);
        first.disconnect();
        ClientSession client = clients.twinOf(first, 10 * TIMEOUT_MS);
        clients.reconnect(client, 1);
        stage.isolate(1);
        stage.peer(5).pause(60_000);
        requireMarginBeforeExpiry(client);
    }

    @Test
    void aFollowerOfALeaderWithoutAQuorumClosesAConnectionWithARenegotiatedLongerTimeout() {
        start(ClientStage.stage(5, 0, Variant.USUAL));
        ClientSession first = clients.connect(2, TIMEOUT_MS * 2 / 3);
        first.disconnect();
        ClientSession client = clients.twinOf(first, 10 * TIMEOUT_MS);
        clients.reconnect(client, 1);
        stage.part(List.of(stage.peer(1), stage.peer(5)));
        requireMarginBeforeExpiry(client);
    }

    /** A new leader knows only the timeout that the session was created with. */
    @Test
    void aConnectionWithARenegotiatedLongerTimeoutIsNotHeld() {
        start(ClientStage.stage(5, 0, Variant.USUAL));
        ClientSession first = clients.connect(2, TIMEOUT_MS / 2);
        first.disconnect();
        ClientSession client = clients.twinOf(first, 10 * TIMEOUT_MS);
        clients.reconnect(client, 1);
        clients.cutOff(1);
        stage.peer(5).kill("to change the leader");
        requireMarginBeforeExpiry(client);
    }

    /** The connection used to get its session after the deadline, and then had no deadline in the next hold. */
    @Test
    void aSessionThatIsCreatedAfterItsDeadlineIsNotServed() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.newClient(TIMEOUT_MS / 2, ClientSession.ANYBODY);
        clients.network().cut(3, 1);
        client.connect(stage.peer(1), 0);
        stage.pass(50);
        clients.cutOff(1);
        stage.pass(TIMEOUT_MS / 3);
        stage.mend();
        stage.leaderOf(1);
        stage.pass(CLOSING_MS);
        if (client.socket() != null) {
            throw new Broken("G4", client + " keeps its connection after its deadline");
        }
    }

    /** The sessions are older than their timeout, so only confirmed reports let the servers hold them. */
    @Test
    void confirmedReportsMoveTheDeadline() {
        start(ClientStage.stage(3, 1, Variant.OBSERVER_MASTERS));
        ClientSession[] kept =
                LongStream.of(4, 1, 2, 3).mapToObj(this::busyClientAt).toArray(ClientSession[]::new);
        clients.network().breakLinksOf(3);
        clients.awaitHold(3);
        clients.awaitAllServing();
        stage.pass(TIMEOUT_MS);
        clients.requireKept(kept);
        clients.finish();
    }

    @Test
    void activityDuringAHoldIsReportedAfterIt() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        int timeoutMs = 15_000; // The leader waits for no grace period.
        ClientSession client = clients.connect(1, timeoutMs);
        clients.cutOff(1);
        stage.pass(1_000);
        client.send(new Ping());
        stage.pass(300);
        stage.mend();
        stage.pass(timeoutMs - 500);
        clients.requireKept(client);
        clients.finish();
    }

    /** The session would last, but its client should try a server that has a quorum. */
    @Test
    void aServerWithoutAQuorumClosesItsConnectionsAfterThreeSeconds() {
        start(ClientStage.stage(3, 0, Variant.USUAL));
        ClientSession client = clients.connect(1);
        clients.cutOff(1);
        stage.pass(2_800);
        clients.requireKept(client);
        stage.pass(300);
        if (client.isEstablished()) {
            throw new Broken("L3", client + " is still held by a server without a quorum");
        }
    }

    private void start(Stage newStage) {
        stage = newStage;
        clients = new ClientStage(newStage);
    }

    private ClientSession busyClientAt(long sid) {
        ClientSession client = clients.pinging(clients.connect(sid, TIMEOUT_MS));
        stage.pass(TIMEOUT_MS);
        return client;
    }

    /** Runs until a leader has committed the expiry. The connection was last open a third of the timeout before that (G4). */
    private void requireMarginBeforeExpiry(ClientSession client) {

        SimSocket socket = client.socket();
        long heldUntilMs = 0;
        long limitMs = stage.nowMs() + 3 * TIMEOUT_MS;
        while (!isExpired(client)) {
            assertThat(stage.nowMs()).as("the session expires").isLessThan(limitMs);
            stage.pass(5);
            if (socket != null && !socket.isClosedByServer()) {
                heldUntilMs = stage.nowMs();
            }
        }
        long marginMs = stage.nowMs() - heldUntilMs;
        if (marginMs < TIMEOUT_MS / 3 - CLOSING_MS) {
            throw new Broken("G4", client + " was held until " + marginMs + " ms before its session expired");
        }
    }

    private boolean isExpired(ClientSession client) {
        return stage.simulation().peers().values().stream()
                .anyMatch(peer -> peer.leads() && !peer.tree().sessions().containsKey(client.id()));
    }
}
