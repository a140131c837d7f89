package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FaultsTest {

    private final Clients clients = new Clients();
    private TestServer server;
    private Clients.One client;

    @BeforeEach
    void connect() throws InterruptedException {
        server = TestServer.start();
        client = clients.connect(server.connectString());
    }

    @AfterEach
    void close() {
        clients.close();
        server.close();
    }

    @Test
    void aSessionExpiresWithoutWaiting() throws Exception {
        client.now().create(NewNode.ephemeral("/mine"));
        server.expire(client.session());
        client.await(SessionState.EXPIRED);
        assertThat(clients.connect(server.connectString()).now().exists("/mine"))
                .isEmpty();
        assertThatThrownBy(() -> server.expire(5))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("There is no session 0x5. Open sessions: [0x");
    }

    @Test
    void aConnectionBreaksBeforeTheWriteIsRead() throws Exception {
        server.breakBeforeNextWrite();
        assertThatThrownBy(() -> client.now().create(NewNode.persistent("/a")))
                .isInstanceOf(MayHaveHappenedException.class);
        client.await(SessionState.CONNECTED);
        assertThat(client.now().exists("/a")).isEmpty();
        client.now().create(NewNode.persistent("/a"));
    }

    @Test
    void aConnectionBreaksBeforeTheResponse() throws Exception {
        server.breakBeforeNextAnswer();
        assertThatThrownBy(() -> client.now().create(NewNode.persistent("/a")))
                .isInstanceOf(MayHaveHappenedException.class);
        client.await(SessionState.CONNECTED);
        assertThat(client.now().exists("/a")).isPresent();
    }

    @Test
    void aConnectionBreaksAfterTheResponse() throws Exception {
        server.breakAfterNextAnswer();
        client.now().create(NewNode.persistent("/a"));
        client.await(SessionState.CONNECTING);
        client.await(SessionState.CONNECTED);
        assertThat(client.now().exists("/a")).isPresent();
    }

    @Test
    void allConnectionsBreakAndTheSessionsStay() throws Exception {
        long session = client.session();
        server.breakConnections();
        client.await(SessionState.CONNECTING);
        client.await(SessionState.CONNECTED);
        assertThat(client.session()).isEqualTo(session);
    }

    @Test
    void aSilentServerIsNoticedByItsClientsAndLetsTheirSessionsExpire() throws Exception {
        Clients.One hasty = clients.connect(server.connectString(), Duration.ofMillis(300));
        server.fallSilent();
        hasty.await(SessionState.CONNECTING);
        server.passTime(Duration.ofSeconds(1));
        server.speakAgain();
        hasty.await(SessionState.EXPIRED);
    }

    @Test
    void aRequestToASilentServerArrivesWhenTheServerResumes() throws Exception {
        server.fallSilent();
        var created = client.client().create(NewNode.persistent("/a"));
        server.speakAgain();
        assertThat(client.now().await(created).path()).isEqualTo("/a");
    }

    @Test
    void aFailedDiskStopsTheServerAndLosesNothingThatWasAcknowledged() throws Exception {
        client.now().create(NewNode.persistent("/a"));
        server.failDisk();
        assertThatThrownBy(() -> client.now().create(NewNode.persistent("/b")))
                .isInstanceOf(MayHaveHappenedException.class);
        assertThat(server.isServing()).isFalse();
        server.startAgain();
        client.await(SessionState.CONNECTED);
        assertThat(client.now().exists("/a")).isPresent();
        assertThat(client.now().exists("/b")).isEmpty();
    }

    @Test
    void lastWordsListsRecentRequestsResponsesAndFaults() throws Exception {
        client.now().create(NewNode.persistent("/a"));
        server.breakBeforeNextAnswer();
        assertThatThrownBy(() -> client.now().delete("/a", -1)).isInstanceOf(MayHaveHappenedException.class);
        client.await(SessionState.CONNECTED);
        assertThatThrownBy(() -> client.now().delete("/a", -1)).hasMessageContaining("/a");
        assertThat(server.lastWords().lines().map(line -> line.replaceFirst(".* ms  ", "")))
                .containsSubsequence(
                        "client 1 asks: create2 /a",
                        "client 1 is answered: create2 /a: ok, zxid 0x2",
                        "client 1 asks: delete /a",
                        "test breaks the connection of client 1 before the answer: delete /a: ok, zxid 0x3",
                        "client 1 never got the answer to delete /a",
                        "client 1 is disconnected",
                        "client 2 asks: delete /a",
                        "client 2 is answered: delete /a: no node");
    }
}
