package io.paddock.simulation;

import static io.paddock.simulation.ClientStage.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.common.protocol.GetData;
import io.paddock.server.zab.peer.ZabOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Clients continue at once when a leader's quorum returns after a stall. */
class QuorumReturnScenarioTest {

    private static final int TIMEOUT_MS = 6_000;

    /** Half of the interval between heartbeats. */
    private static final int SOON_MS = 100;

    private Stage stage;
    private ClientStage clients;

    @Test
    void aReconnectWaitsForTheOnlyPossibleQuorum() {
        startWithOneServerDown();
        ClientSession client = disconnectedClient();
        stage.peer(2).pause(3_000);
        stage.pass(1_500);
        client.connect(stage.peer(3), 0);
        stage.pass(1_450);
        assertThat(client.socket()).isNotNull();
        assertThat(client.isEstablished()).isFalse();
        stage.pass(50 + SOON_MS);
        assertThat(client.isEstablished()).isTrue();
        client.send(ClientStage.set(A));
        clients.requireKept(client);
        clients.finish();
    }

    /** The leader has proposed a marker for the first attempt. */
    @Test
    void anAbandonedReconnectDoesNotHinderTheNextOne() {
        startWithOneServerDown();
        ClientSession client = disconnectedClient();
        stage.peer(2).pause(4_000);
        stage.pass(1_500);
        client.connect(stage.peer(3), 0);
        stage.pass(1_000);
        client.abandon();
        client.connect(stage.peer(2), 0);
        stage.pass(1_500 + 2 * SOON_MS);
        assertThat(client.isEstablished()).isTrue();
        client.send(ClientStage.set(A));
        clients.requireKept(client);
        clients.finish();
    }

    /** Server 1 returns unnoticed, and the other two elect a leader. */
    @Test
    void aReconnectWaitsForAtMostAThirdOfItsTimeout() {
        startWithOneServerDown();
        ClientSession client = disconnectedClient();
        stage.isolate(3);
        stage.boot(1);
        stage.pass(1_500);
        client.connect(stage.peer(3), 0);
        stage.pass(TIMEOUT_MS / 3 + SOON_MS);
        assertThat(client.socket()).isNull();
        clients.reconnect(client, 2);
    }

    @Test
    void aLeaderRefusesAReconnectIfItsFollowersCanReplaceIt() {
        start();
        ClientSession client = disconnectedClient();
        stage.isolate(3);
        stage.pass(1_500);
        client.connect(stage.peer(3), 0);
        stage.pass(SOON_MS);
        assertThat(client.socket()).isNull();
    }

    @Test
    void aLeaderRefusesAReconnectIfItsFollowersHaveLeft() {
        start();
        ClientSession client = disconnectedClient();
        stage.isolate(3);
        clients.network().breakLinksOf(3);
        stage.pass(1_300);
        assertThat(stage.peer(3).leads()).isTrue();
        client.connect(stage.peer(3), 0);
        stage.pass(SOON_MS);
        assertThat(client.socket()).isNull();
    }

    /** The client has seen no transaction, so the former leader cannot tell that it is behind. */
    @Test
    void aReplacedLeaderDoesNotCallAnUnknownSessionExpired() {
        startWithOneServerDown();
        stage.isolate(3);
        stage.boot(1);
        stage.leaderOf(1, 2);
        ClientSession client = disconnectedClient();
        assertThat(stage.peer(3).leads()).isTrue();
        client.connect(stage.peer(3), 0);
        stage.pass(SOON_MS);
        assertThat(client.socket()).isNull();
        assertThat(client.isExpired()).isFalse();
    }

    @Test
    void mutedConnectionsContinueSoonAfterAPauseOfTheLeader() {
        startWithOneServerDown();
        requireResponsesSoonAfterAPauseOf(3);
    }

    @Test
    void mutedConnectionsContinueSoonAfterAPauseOfTheFollower() {
        startWithOneServerDown();
        requireResponsesSoonAfterAPauseOf(2);
    }

    /** Each pause outlasts the grace period, and ends at another point between two heartbeats. */
    private void requireResponsesSoonAfterAPauseOf(long sid) {
        List<ClientSession> both = List.of(clients.connect(2, 15_000), clients.connect(3, 15_000));
        both.forEach(clients::pinging);
        for (int pauseMs = 5_500; pauseMs < 5_700; pauseMs += 50) {
            stage.pass(1_000);
            stage.peer(sid).pause(pauseMs);
            stage.pass(pauseMs - 10);
            List<Response> responses = new ArrayList<>();
            both.forEach(client -> client.send(new GetData(A, false), responses::add));
            stage.pass(10 + SOON_MS);
            assertThat(responses).hasSize(2);
        }
        clients.finish(RarePath.CONNECTION_MUTED);
    }

    private ClientSession disconnectedClient() {
        ClientSession client = clients.connect(2, TIMEOUT_MS);
        client.disconnect();
        return client;
    }

    private void startWithOneServerDown() {
        start();
        stage.peer(1).kill("test");
        stage.pass(500);
    }

    private void start() {
        stage = Stage.of(Members.majority(3, 0), 0, Variant.USUAL, ZabOptions.of(2_000, 10, 5));
        clients = new ClientStage(stage);
        stage.pass(1_000);
    }
}
