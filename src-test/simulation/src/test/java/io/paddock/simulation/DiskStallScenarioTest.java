package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static io.paddock.simulation.ClientStage.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.Create;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * While disks stall, an expiry affects only its own session (C13), whose client must stop trusting it (G6). Server 3 leads, server 4 observes, and the
 * limits are the shipped ones.
 */
class DiskStallScenarioTest {

    private static final int TIMEOUT_MS = 4_000;
    /** Just under the sync limit. */
    private static final long STALL_MS = 9_000;

    private static final long[] ALL = {1, 2, 3, 4};

    private Stage stage;
    private ClientStage clients;

    @Test
    void anExpiryDuringAStallAffectsOnlyItsSession() {
        start(Variant.USUAL);
        readAt(ALL);
        returnAfterExpiryAt(ALL);
    }

    @Test
    void anExpiryDuringAStallAffectsOnlyItsSessionBehindAnObserverMaster() {
        start(Variant.OBSERVER_MASTERS);
        assertThat(clients.masterOf(4)).isNotEqualTo(3);
        readAt(ALL);
        returnAfterExpiryAt(4);
    }

    /** The writes exceed the limit on outstanding requests, and the reconnects wait for their markers. */
    @Test
    void writesAndReconnectsThatWaitForTheDisksDelayNoReader() {
        start(Variant.OBSERVER_MASTERS);
        readAt(ALL);
        ClientSession writer = clients.connect(1);
        List<ClientSession> moving =
                LongStream.of(ALL).mapToObj(clients::connect).toList();
        clients.hangDisks(STALL_MS, ALL);
        for (int i = 0; i < 2_100; i++) {
            writer.send(set(A));
        }
        for (ClientSession client : moving) {
            SimPeer server = client.socket().peer();
            client.disconnect();
            client.connect(server, 0);
        }
        stage.pass(STALL_MS - 100);
        assertThat(clients.world().workload().reached()).contains(RarePath.CONNECTION_PAUSED);
    }

    /** No disk has the expiry, so the session outlives the leader. Its connection must not stay muted. */
    @Test
    void aSessionWhoseExpiryIsLostContinuesOnANewConnection() {
        start(Variant.USUAL);
        ClientSession client = clients.connect(4, TIMEOUT_MS);
        stallUntilExpiryOf(List.of(client));
        clients.pinging(client);
        stage.pass(1_500);
        LongStream.of(1, 2, 3).forEach(sid -> stage.peer(sid).kill("before the expiry is written"));
        clients.hangDisks(0, ALL);
        stage.boot(1, 2, 3);
        stage.pass(100);
        if (client.isEstablished()) {
            throw new Broken("G4", client + " is held after its expiry was proposed");
        }
        clients.awaitAllServing();
        clients.reconnect(client, 4);
        client.send(set(A));
        clients.requireKept(client);
    }

    /** The leader already counts the timeout of such a session, which is in no tree yet. */
    @Test
    void aLocalSessionStaysAliveWhileItsUpgradeWaitsForTheDisks() {
        stage = Stage.of(Members.majority(3, 1), 0, Variant.OBSERVER_MASTERS, ZabOptions.of(2_000, 10, 5));
        Workload workload = stage.simulation().world().workload();
        workload.useSessionScope(SessionScope.LOCAL_UNTIL_EPHEMERAL);
        clients = new ClientStage(stage);
        ClientSession[] upgrading = LongStream.of(ALL)
                .mapToObj(sid -> clients.pinging(clients.connect(sid, TIMEOUT_MS)))
                .toArray(ClientSession[]::new);
        clients.hangDisks(STALL_MS, ALL);
        for (ClientSession client : upgrading) {
            client.send(new Create(OpCode.CREATE, Path.of("/e" + client.id()), new byte[1], Acl.OPEN, 1, 0));
        }
        stage.pass(STALL_MS + 500);
        clients.requireKept(upgrading);
    }

    private void start(Variant variant) {
        stage = Stage.of(Members.majority(3, 1), 0, variant, ZabOptions.of(2_000, 10, 5));

        clients = new ClientStage(stage);
    }

    /** These readers accept no excuse. */
    private void readAt(long... sids) {
        for (long sid : sids) {
            new SteadyReader(clients.world(), clients.connect(sid, SteadyReader.timeoutMs(clients.world())), () -> true)
                    .start();
        }
    }

    private void stallUntilExpiryOf(List<ClientSession> silent) {
        stage.pass(TIMEOUT_MS - 500);
        clients.hangDisks(STALL_MS, ALL);
        stage.await(
                "the leader proposes the expiries",
                () -> silent.stream()
                        .allMatch(client -> clients.world().workload().wasExpiryProposed(client.id())));
    }

    /** A client at each of these servers is silent until its expiry is proposed, and then pings. {@link SessionTrust} checks what it receives. */
    private void returnAfterExpiryAt(long... sids) {
        List<ClientSession> late = LongStream.of(sids)
                .mapToObj(sid -> clients.connect(sid, TIMEOUT_MS))
                .toList();
        stallUntilExpiryOf(late);
        late.forEach(clients::pinging);
        stage.pass(STALL_MS);
        clients.world().workload().committed().catchUp();
        assertThat(late).noneMatch(ClientSession::isEstablished);
        readAt(ALL);
        stage.pass(TIMEOUT_MS);
    }
}
