package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.protocol.AddWatch;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.GetData;
import io.paddock.server.serving.ServingOptions;
import io.paddock.server.serving.ServingPeriods;
import io.paddock.server.zab.Establishing;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a server starts and stops serving clients. */
class ServingPeriodScenarioTest {

    private static final long TICK_MS = 200;

    private final Stage stage = ClientStage.stage(3, 0, Variant.USUAL);

    /** The event loop has a wake-up queued before the end of the period, and runs it when the tree shows an uncommitted write. */
    @Test
    void aLateEventLoopSendsNothingAfterItsServingPeriodHasEnded() {
        ClientStage clients = new ClientStage(stage.withoutMarkers());
        ClientSession writer = clients.connect(3);
        clients.connect(1).send(new AddWatch(A, AddWatchMode.PERSISTENT));
        clients.settle();
        loop(1).hold(true);
        writer.send(set(A));
        clients.settle();

        clients.network().cut(3, 2);
        clients.hangDisks(100, 1, 3);
        writer.send(set(A));
        stage.pass(50);
        stage.peer(3).kill("before it commits the write");
        stage.await(
                "server 1 has finished discovery",
                () -> stage.peer(1).replicaRole() instanceof Establishing role && role.hasQuorumOfPromises());
        clients.hangDisks(500, 2);
        stage.pass(50);
        loop(1).hold(false);
        stage.leaderOf(1, 2);
        clients.finish();
    }

    @Test
    void aPlannedLeaderChangeDeliversTheResponsesBeforeItClosesConnections() {
        ClientStage clients = new ClientStage(stage.withoutMarkers());
        ClientSession client = clients.connect(3);
        clients.hangDisks(100, 1, 2, 3);
        List<Response> responses = new ArrayList<>();
        client.send(set(B), responses::add);
        stage.pass(20);
        loop(3).hold(true);
        stage.peer(3).process().clientPort().maintenance().transfer(1);
        stage.await("the successor leads", stage.peer(1)::leads);
        loop(3).hold(false);
        stage.await("the client is disconnected", () -> client.socket() == null);
        if (responses.isEmpty()) {
            throw new Broken("M3", "a write took effect, and its client got no response");
        }
        clients.finish(RarePath.TERM_HANDED_OVER);
    }

    @Test
    void readOnlyModeStartsAfterTheHoldAndEndsWithAQuorum() {
        stage.peer(1).serveWith(new ServingOptions(true, true, TICK_MS));
        ClientStage clients = new ClientStage(stage);
        ClientSession client = clients.connect(1);
        clients.cutOff(1);
        stage.pass(2_500);
        clients.requireConnected(client);
        stage.await("server 1 is read-only", periods(1)::isReadOnly);
        stage.await("the client is disconnected", () -> client.socket() == null);

        stage.mend();
        clients.awaitAllServing();
        client.connect(stage.peer(1), 0);
        stage.simulation().expect("L4", 5_000, client::isEstablished, "server 1 has a quorum and refuses a client");
        client.send(set(A));
        clients.finish();
    }

    /** The period that the transfer has finished is still open when read-only mode starts. */
    @Test
    void readOnlyModeAfterAFailedTransferOutlastsAnAttemptToLead() {
        stage.peer(3).serveWith(new ServingOptions(true, true, TICK_MS));
        ClientStage clients = new ClientStage(stage.withoutMarkers());
        stage.peer(3).process().clientPort().maintenance().transfer(1);
        stage.await("the leader resigns", () -> !stage.peer(3).leads());
        stage.peer(1).kill("before it leads");
        stage.peer(2).kill("with the successor");
        stage.await("server 3 is read-only", periods(3)::isReadOnly);
        ClientSession reader = clients.newClient(30_000, ClientSession.ANYBODY);
        reader.allowReadOnly();
        clients.reconnect(reader, 3);

        stage.boot(2);
        stage.await("server 3 is elected", () -> stage.peer(3).replicaRole() instanceof Establishing);
        stage.peer(2).kill("before it follows");
        reader.send(new GetData(A, false));
        clients.requireKept(reader);
    }

    @Test
    void anOrdinaryElectionDoesNotStartReadOnlyMode() {
        stage.peer(1).serveWith(new ServingOptions(true, true, TICK_MS));
        ClientStage clients = new ClientStage(stage.withoutMarkers());
        stage.pass(5_000);
        clients.hangDisks(500, 2);
        stage.peer(3).kill("to change the leader");
        stage.await("server 1 has noticed", () -> !stage.peer(1).serves());
        stage.await("server 1 serves again", () -> stage.peer(1).replica().mayBeRead());
        assertThat(stage.peer(1).serves()).isTrue();
    }

    @Test
    void aLeaderThatServesNoClientsClosesItsHeldConnections() {
        stage.peer(1).serveWith(new ServingOptions(false, false, TICK_MS));
        ClientStage clients = new ClientStage(stage);
        ClientSession client = clients.connect(1);
        stage.peer(3).process().clientPort().maintenance().transfer(1);
        stage.await("server 1 leads", stage.peer(1)::leads);
        stage.pass(100);
        assertThat(client.isEstablished()).isFalse();

        client.connect(stage.peer(1), 0);
        stage.pass(100);
        assertThat(client.isEstablished()).isFalse();
        clients.reconnect(client, 2);
        clients.finish();
    }

    private SimEventLoop loop(long sid) {
        return stage.peer(sid).process().clientPort().loop(0);
    }

    private ServingPeriods periods(long sid) {
        return stage.peer(sid).process().clientPort().periods();
    }
}
