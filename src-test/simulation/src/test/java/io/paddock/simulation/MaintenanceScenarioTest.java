package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.serving.MaintenanceTask;
import io.paddock.server.zab.LeaderTransfer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Planned stops, drains, sheds and leadership transfers, as an operator and the clients see them (M1 to M5). */
class MaintenanceScenarioTest {

    /** The manual allows 3 s for the transfer and 10 s for closing the connections. */
    private static final long COMMAND_MS_MAX = 13_000;

    private final Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    private final ClientStage clients = new ClientStage(stage);

    @Test
    void aStoppingLeaderHasASuccessorBeforeItExits() {
        ClientSession bystander = clients.connect(1);
        stop(3);
        if (!stage.peer(1).leads() && !stage.peer(2).leads()) {
            throw new Broken("M2", "the leader has exited, and no other server leads");
        }
        bystander.send(set(A));
        clients.requireKept(bystander);
        clients.finish(RarePath.HANDED_OVER_BEFORE_STOP);
    }

    @Test
    void aLeaderStopsWithoutATransferIfTheOthersAreNoQuorum() {
        stage.peer(1).kill("test");
        stage.pass(100);
        stop(3);
        assertThat(stage.peer(2).acceptedEpochOnDisk()).isOne();
    }

    @Test
    void aBusyClientGetsAResponseToEveryWriteThatTakesEffectInAStop() {
        stopWithBusyClient();
    }

    /** Each fsync takes as long as five writes, so the connection is never idle by chance. */
    @Test
    void aClientThatIsNeverIdleGetsAResponseToEveryWriteThatTakesEffectInAStop() {
        stage.simulation().peers().values().forEach(peer -> peer.storage().fsyncTakes(10));
        stopWithBusyClient();
    }

    private void stopWithBusyClient() {
        ClientSession client = clients.connect(3);
        Set<CommittedHistory.Write> unanswered = new LinkedHashSet<>();
        keepWriting(client, unanswered);
        stage.pass(100);
        stop(3);
        clients.settle();
        assertThat(unanswered).isNotEmpty();
        if (unanswered.stream().anyMatch(CommittedHistory.Write::wasExecuted)) {
            throw new Broken("M3", "a write took effect, and its client got no response");
        }
        clients.finish(RarePath.CLOSED_GRADUALLY);
    }

    @Test
    void aDrainedServerRefusesItsClientsUntilTheDrainEnds() {
        ClientSession client = clients.connect(3);
        assertThat(await(maintenance(3).drain()).closed()).isOne();
        assertThat(stage.peer(3).leads()).isFalse();
        stage.await("the client is disconnected", () -> client.socket() == null);
        client.connect(stage.peer(3), 0);
        stage.pass(200);
        maintenance(3).requireNoSessions();

        maintenance(3).undrain();
        clients.reconnect(client, 3);
        clients.finish();
    }

    @Test
    void aDrainClosesTheConnectionsAlthoughItsTransferFails() {
        clients.connect(3);
        stage.peer(1).kill("test");
        stage.peer(2).pause(1_500);
        assertThat(await(maintenance(3).drain()).handover().failure()).isNotNull();
        maintenance(3).requireNoSessions();
    }

    @Test
    void aTransferSucceedsOnlyWhenTheSuccessorLeads() {
        clients.hangDisks(300, 1);
        MaintenanceTask transfer = await(maintenance(3).transfer(1));
        requireTrueReport(transfer);
        assertThat(transfer.handover().leader()).isEqualTo(1);
    }

    @Test
    void aTransferFailsIfTheSuccessorDiesBeforeItLeads() {
        MaintenanceTask transfer = maintenance(3).transfer(1);
        stage.await("the leader resigns", () -> !stage.peer(3).leads());
        stage.peer(1).kill("before it leads");
        requireTrueReport(await(transfer));
        assertThat(transfer.handover().failure()).contains("could not join server 1");
    }

    @Test
    void aFollowerNamesTheLeaderInsteadOfTransferring() {
        assertThat(await(maintenance(1).transfer(LeaderTransfer.ANY)).handover().failure())
                .endsWith("send the command to server 3");
        assertThat(await(maintenance(1).transfer(3)).handover().leader()).isEqualTo(3);
    }

    @Test
    void aDrainEndsAlthoughAnEventLoopIsStalled() {
        clients.connect(1);
        stage.peer(1).process().clientPort().loop(0).hold(true);
        assertThat(await(maintenance(1).drain()).closeFailure()).contains("still closing");
    }

    @Test
    void aShedClosesTheRequestedPercentageOfConnectionsGradually() {
        List<ClientSession> all =
                Stream.generate(() -> clients.connect(1)).limit(20).toList();
        List<SimSocket> sockets = all.stream().map(ClientSession::socket).toList();
        MaintenanceTask shed = maintenance(1).shed(50);
        stage.await("a connection closes", () -> sockets.stream().anyMatch(SimSocket::isClosedByServer));
        assertThat(sockets).filteredOn(SimSocket::isClosedByServer).hasSizeLessThan(5);

        assertThat(await(shed).closed()).isEqualTo(10);
        assertThat(sockets).filteredOn(SimSocket::isClosedByServer).hasSize(10);
        clients.finish();
    }

    private SimMaintenance maintenance(long sid) {
        return stage.peer(sid).process().clientPort().maintenance();
    }

    private void stop(long sid) {
        maintenance(sid).stop(() -> {});
        stage.simulation().expect("M5", COMMAND_MS_MAX, () -> !stage.peer(sid).isUp(), "the server has not stopped");
    }

    private MaintenanceTask await(MaintenanceTask task) {
        stage.simulation().expect("M5", COMMAND_MS_MAX, task::isDone, "the command has not returned");
        return task;
    }

    private void requireTrueReport(MaintenanceTask transfer) {
        long leader = transfer.handover().leader();
        if (transfer.handover().failure() == null && !stage.peer(leader).leads()) {
            throw new Broken("M4", "the transfer has succeeded, but server " + leader + " does not lead");
        }
    }

    /** Sends a write every 2 ms, so that the connection is never idle. */
    private void keepWriting(ClientSession client, Set<CommittedHistory.Write> unanswered) {
        if (client.socket() != null) {
            List<CommittedHistory.Write> sent = new ArrayList<>();
            sent.add(client.send(set(A), response -> unanswered.remove(sent.get(0))));
            unanswered.addAll(sent);
            clients.world().agenda().after(2, () -> keepWriting(client, unanswered));
        }
    }
}
