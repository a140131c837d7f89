package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader change disconnects clients unless the test asks for the behaviour of production. */
@PaddockTest(keepConnections = true)
@Tag("long")
class KeepConnectionsTest {

    private final Clients clients = new Clients();

    @AfterEach
    void closeClients() {
        clients.close();
    }

    @ParameterizedTest(name = "killed: {0}")
    @ValueSource(booleans = {true, false})
    void byDefaultALeaderChangeDisconnectsClientsAtFollowers(boolean killed) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(3)) {
            TestServer follower = ensemble.follower();
            Clients.One client = clients.connect(follower.connectString());
            if (killed) {
                ensemble.leader().kill();
            } else {
                ensemble.leader().stop();
            }
            expectReconnect(client);
            follower.breakConnections();
            expectReconnect(client);
        }
    }

    @Test
    void withTheOptionOnlyBreakConnectionsDisconnectsThem(TestEnsemble ensemble) throws Exception {
        TestServer follower = ensemble.follower();
        Clients.One client = clients.connect(follower.connectString());
        ensemble.leader().kill();
        client.now().create(NewNode.persistent("/a"));
        assertThat(client.states()).isEmpty();
        follower.breakConnections();
        expectReconnect(client);
    }

    private static void expectReconnect(Clients.One client) throws InterruptedException {
        client.await(SessionState.CONNECTING);
        client.await(SessionState.CONNECTED);
    }
}
