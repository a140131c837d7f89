package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.B;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Path;
import io.paddock.common.protocol.CloseSession;
import io.paddock.common.protocol.GetData;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.Sync;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Server 1 is cut off and serves read-only clients. RO1 and RO2 check what they see. */
class ReadOnlyScenarioTest {
    private final Stage stage = ClientStage.stage(3, 0, Variant.USUAL);
    private final ClientStage clients;

    ReadOnlyScenarioTest() {
        stage.simulation().allowReadOnlyMode();
        clients = new ClientStage(stage);
    }

    @Test
    void aPartitionedServerServesReadsAndRefusesWrites() {
        partition();
        ClientSession reader = readerAt(1);
        List.of(new GetData(A, true), set(A), new Sync(Path.ROOT), new Multi(List.of(set(B))), new CloseSession())
                .forEach(reader::send);
        clients.finish(RarePath.READ_ONLY_READ, RarePath.READ_ONLY_REFUSAL, RarePath.LOCAL_SESSION_CLOSED);
    }

    @Test
    void aPartitionedServerRefusesReadWriteClientsAndGlobalSessions() {
        ClientSession global = readerAt(2);
        global.disconnect();
        partition();
        ClientSession writer = clients.newClient(30_000, ClientSession.ANYBODY);
        global.connect(stage.peer(1), 0);
        writer.connect(stage.peer(1), 0);
        clients.settle();
        assertThat(List.of(global, writer)).allMatch(client -> client.socket() == null);
        clients.reconnect(global, 2);
    }

    @Test
    void aServerThatRejoinsEndsItsReadOnlyConnectionsAndSessions() {
        partition();
        ClientSession reader = clients.pinging(readerAt(1));
        reader.send(new GetData(A, true));
        clients.connect(3).send(set(A));
        clients.settle();
        stage.mend();
        clients.awaitAllServing();
        stage.await("the connection is closed", () -> reader.socket() == null);
        reader.connect(stage.peer(1), 0);
        clients.finish(RarePath.READ_ONLY_CONNECTION_CLOSED);
        assertThat(reader.isExpired()).isTrue();
    }

    /** Its empty tree would tell clients that their znodes are gone. */
    @Test
    void aServerWithoutDataIsNotReadOnly() {
        stage.isolate(1);
        stage.peer(1).wipe();
        stage.boot(1);
        stage.pass(5_000);
        assertThat(isReadOnly()).isFalse();
    }

    private void partition() {
        clients.cutOff(1);
        stage.await("server 1 is read-only", this::isReadOnly);
    }

    private boolean isReadOnly() {
        return stage.peer(1).process().clientPort().periods().isReadOnly();
    }

    private ClientSession readerAt(long sid) {
        ClientSession client = clients.newClient(30_000, ClientSession.ANYBODY);
        client.allowReadOnly();
        clients.reconnect(client, sid);
        return client;
    }
}
