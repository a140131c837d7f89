package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.Auth;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Ping;
import io.paddock.server.zab.ages.Grace;
import io.paddock.server.zab.peer.ZabOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A client that gives up after two thirds of its timeout without a frame never trusts an expired session, even if no close reaches it (G6). */
class SessionTrustScenarioTest {

    private static final int TIMEOUT_MS = 4_000;
    private static final int IDLE_TIMEOUT_MS = 10_000;

    private Stage stage;
    private ClientStage clients;

    @Test
    void aHeldClientGetsResponsesOnlyDuringItsGracePeriod() {
        start(3);
        ClientSession client = busyClientAt(1);
        clients.cutOff(1);
        requireNoTrustAtExpiry(client);
    }

    /** The client pinged almost a grace period ago, and becomes busy when the hold begins. */
    @Test
    void aHoldAllowsAnIdleClientNoTimeForConfirmation() {
        start(3);
        ClientSession client = clients.connect(1, IDLE_TIMEOUT_MS);
        stage.pass(Grace.periodMs(IDLE_TIMEOUT_MS) - 200);
        clients.cutOff(1);
        requireNoTrustAtExpiry(clients.pinging(client));
    }

    @Test
    void aFollowerWhosePacketsToTheLeaderAreLostStopsResponding() {
        start(3);
        ClientSession client = busyClientAt(1);
        clients.network().cut(1, 3);
        requireNoTrustAtExpiry(client);
    }

    /** A watch event resets a client's read timeout like a response. */
    @Test
    void aFollowerWhosePacketsToTheLeaderAreLostStopsSendingEvents() {
        start(3);
        ClientSession client = busyClientAt(1);
        client.send(new AddWatch(A, AddWatchMode.PERSISTENT));
        ClientSession writer = clients.connect(2);
        clients.network().cut(1, 3);
        for (int ms = 0; ms < TIMEOUT_MS * 4 / 3; ms += 100) {
            writer.send(set(A));
            stage.pass(100);
        }
        requireNoTrustAtExpiry(client);
    }

    @Test
    void aLeaderWithoutAQuorumStopsRespondingBeforeItStepsDown() {
        start(3);
        ClientSession client = busyClientAt(3);
        stage.isolate(3);
        requireNoTrustAtExpiry(client);
    }

    @Test
    void aFollowerOfALeaderWithoutAQuorumStopsResponding() {
        start(5);
        ClientSession client = busyClientAt(1);
        stage.part(List.of(stage.peer(1), stage.peer(5)));
        requireNoTrustAtExpiry(client);
    }

    /** The event loop must decide by its own clock, because it may run before the replica. */
    @Test
    void aServerThatIsCutOffDuringItsPauseDoesNotRespondAfterIt() {
        start(3);
        ClientSession client = busyClientAt(1);
        stage.peer(1).pause(TIMEOUT_MS / 2);
        stage.isolate(1);
        requireNoTrustAtExpiry(client);
    }

    @Test
    void aConnectionThatWithholdsTooManyEventsIsClosed() {
        start(3);
        Path path = Path.of("/" + "x".repeat(60_000));
        ClientSession writer = clients.connect(2);
        writer.send(ClientStage.createRequest(path));
        ClientSession client = busyClientAt(1);
        client.send(new AddWatch(path, AddWatchMode.PERSISTENT));
        clients.network().cut(1, 3);
        stage.await("the connection is muted", () -> reached().contains(RarePath.CONNECTION_MUTED));

        for (int i = 0; i < 160; i++) {
            writer.send(set(path));
        }
        stage.await("the connection is closed", () -> client.socket() == null);

        assertThat(reached()).doesNotContain(RarePath.HOLD_DEADLINE);
    }

    /** The loads of the failover benchmark. The pause begins at different points between two pings of the idle clients. */
    @Test
    void noClientTimesOutWhileTheLeaderPauses() {
        startWithDefaultTickTime();
        List<ClientSession> all = new ArrayList<>();
        for (long sid = 1; sid <= 3; sid++) {
            all.add(pingingRarely(clients.connect(sid, IDLE_TIMEOUT_MS)));
        }
        for (int round = 0; round < 8; round++) {
            // The hold of an idle client lasts a third of its timeout, less up to 900 ms for its last report.
            long pauseMs = round % 2 == 0 ? 1_500 : 2_400;
            SimPeer leader = stage.leaderOf(1, 2, 3);
            // A busy client of the paused server has a shorter timeout, and outlasts only the short pause.
            List<ClientSession> busy = LongStream.rangeClosed(1, 3)
                    .filter(sid -> sid != leader.sid() || pauseMs < TIMEOUT_MS / 2)
                    .mapToObj(sid -> clients.pinging(clients.connect(sid, TIMEOUT_MS)))
                    .toList();
            all.addAll(busy);
            requirePatience(all, TIMEOUT_MS + 270L * round);
            leader.pause(pauseMs);
            requirePatience(all, pauseMs + 1_000);
            all.removeAll(busy);
            busy.forEach(ClientSession::disconnect);
            requirePatience(all, 1_000);
        }
    }

    private ClientSession pingingRarely(ClientSession client) {
        clients.world().agenda().after(IDLE_TIMEOUT_MS / 3, () -> {
            if (client.isEstablished()) {
                client.send(new Ping());
                pingingRarely(client);
            }
        });
        return client;
    }

    /** For that long, the clients keep their connections and never reach their read timeout (C11). */
    private void requirePatience(List<ClientSession> all, long ms) {
        for (long endMs = stage.nowMs() + ms; stage.nowMs() < endMs; stage.pass(20)) {
            clients.requireConnected(all.toArray(ClientSession[]::new));
            for (ClientSession client : all) {
                if (client.trust().trustedUntilMs() <= stage.nowMs()) {
                    throw new Broken("C11", client + " has had no frame for two thirds of its timeout");
                }
            }
        }
    }

    @Test
    void withheldResponsesFollowSoonAfterTheHold() {
        startWithDefaultTickTime();
        // The grace period ends before the hold begins.
        ClientSession client = clients.connect(1, IDLE_TIMEOUT_MS);
        stage.pass(Grace.periodMs(IDLE_TIMEOUT_MS) - 700);
        stage.peer(3).pause(3_000);
        clients.awaitHold(1);
        List<Response> responses = new ArrayList<>();
        client.send(new GetData(A, false), responses::add);
        client.send(set(A), responses::add);

        stage.leaderOf(1, 2);
        stage.pass(150);

        assertThat(responses).hasSize(2);
        stage.pass(3_000);
        clients.requireKept(client);
        clients.finish(RarePath.CONNECTION_MUTED);
    }

    @Test
    void aHealthyServerDoesNotDelayAClientThatWasIdle() {
        start(3);
        ClientSession client = clients.connect(1, TIMEOUT_MS);
        stage.pass(TIMEOUT_MS * 3 / 4);
        client.send(new GetData(A, false));
        clients.requireKept(client);
        assertThat(reached()).doesNotContain(RarePath.CONNECTION_MUTED);
    }

    private void start(int voters) {
        stage = ClientStage.stage(voters, 0, Variant.USUAL);
        clients = new ClientStage(stage);
    }

    /** A confirmation takes almost a third of the timeout here. The periodic report of activity would make it too late for some clients. */
    @Test
    void idleClientsGetTheirResponsesOnALongLine() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ZabOptions.of(2_000, 10, 5));
        stage.peer(1).closesConnections(1); // So no session gets a grace period.
        clients = new ClientStage(stage);
        clients.network().congest(600);
        stage.pass(5_000);
        List<ClientSession> idle = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            ClientSession client = clients.newClient(6_000, ClientSession.ANYBODY);
            client.connect(stage.peer(1 + i % 3), 0);
            idle.add(client);
        }
        stage.await("all are connected", () -> idle.stream().allMatch(ClientSession::isEstablished));
        idle.forEach(client -> client.send(new Ping()));
        List<Long> waitsMs = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            for (ClientSession client : idle) {
                clients.requireConnected(client);
                long sentMs = stage.nowMs();
                client.send(new Ping(), response -> waitsMs.add(stage.nowMs() - sentMs));
                stage.pass(2_000 / idle.size());
            }
        }
        stage.pass(2_000);
        assertThat(waitsMs).hasSize(5 * idle.size()).allMatch(ms -> ms < 1_800);
    }

    @Test
    void authenticationDoesNotRenewASessionOnALongLine() {
        startWithDefaultTickTime();
        ClientSession client = clients.connect(1, 12_000);
        long connectedMs = stage.nowMs();
        clients.network().congest(600);
        for (int second = 1; second <= 7; second++) {
            stage.pass(1_000);
            client.send(new Auth(0, "digest", "user:secret".getBytes(StandardCharsets.UTF_8)));
        }
        stage.await(
                "the session expires", () -> !stage.peer(3).tree().sessions().containsKey(client.id()));
        assertThat(stage.nowMs() - connectedMs).isLessThan(17_000);
    }

    /** PINGs are then 200 ms apart. */
    private void startWithDefaultTickTime() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ZabOptions.of(2_000, 10, 5));
        clients = new ClientStage(stage);
    }

    private Set<RarePath> reached() {
        return clients.world().workload().reached();
    }

    private ClientSession busyClientAt(long sid) {
        ClientSession client = clients.pinging(clients.connect(sid, TIMEOUT_MS));
        stage.pass(TIMEOUT_MS);
        return client;
    }

    /** Stricter than the check of random runs: it makes no allowance for idle clients or pauses. */
    private void requireNoTrustAtExpiry(ClientSession client) {
        stage.await(
                "the session expires",
                () -> stage.simulation().peers().values().stream()
                        .anyMatch(
                                peer -> peer.leads() && !peer.tree().sessions().containsKey(client.id())));
        clients.world().workload().committed().catchUp();
        long excessMs = client.trust().trustedUntilMs() - stage.nowMs();
        if (excessMs > 0) {
            throw new Broken("G6", client + " trusts its expired session for " + excessMs + " ms");
        }
    }
}
