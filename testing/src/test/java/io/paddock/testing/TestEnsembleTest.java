package io.paddock.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.BlockingClient;
import io.paddock.client.Client;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TestEnsembleTest {

    private final Clients clients = new Clients();

    @AfterEach
    void closeClients() {
        clients.close();
    }

    @Test
    void aKilledLeaderIsReplacedAndRejoins() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(3)) {
            Clients.One client = clients.connect(ensemble.connectString());
            client.now().create(NewNode.persistent("/a"));
            TestServer first = ensemble.leader();
            first.kill();
            assertThat(ensemble.leader()).isNotSameAs(first);
            awaitAnswerAfterLoss(client.now());
            client.now().create(NewNode.persistent("/b"));
            first.startAgain();
            ensemble.awaitServing();
            Clients.One there = clients.connect(first.connectString());
            there.now().sync("/");
            assertThat(there.now().exists("/b")).isPresent();
        }
    }

    @Test
    void aClientThatKnowsOneMemberFailsOverToTheOthers() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(3);
                Client client = Client.builder(ensemble.server(1).connectString())
                        .followMembers()
                        .open()) {
            client.blocking().create(NewNode.persistent("/a"));
            long session = client.session().orElseThrow().id();
            ensemble.server(1).kill();
            awaitAnswerAfterLoss(client.blocking());
            assertThat(client.blocking().exists("/a")).isPresent();
            assertThat(client.session().orElseThrow().id()).isEqualTo(session);
        }
    }

    /** A client that has not noticed the loss of its server yet sends its next request there. */
    private static void awaitAnswerAfterLoss(BlockingClient client) throws InterruptedException {
        while (true) {
            try {
                client.sync("/");
                return;
            } catch (MayHaveHappenedException lost) {
                // The next one waits for a connection, or fails as not sent.
            }
        }
    }

    @Test
    void aPartitionedMemberServesNoClientUntilItRejoins() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(3)) {
            TestServer leader = ensemble.leader();
            Clients.One client = clients.connect(leader.connectString());
            ensemble.cutOff(leader);
            client.await(SessionState.CONNECTING);
            TestServer next = ensemble.leader();
            assertThat(next).isNotSameAs(leader);
            clients.connect(next.connectString()).now().create(NewNode.persistent("/a"));
            ensemble.reconnect(leader);
            client.await(SessionState.CONNECTED);
            client.now().sync("/");
            assertThat(client.now().exists("/a")).isPresent();
        }
    }

    @Test
    void timePassesForAllAndSessionsExpireAtEachMember() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(3, 1)) {
            TestServer observer = ensemble.server(4);
            Clients.One stays = clients.connect(observer.connectString());
            Clients.One goes = clients.connect(ensemble.follower().connectString());
            goes.now().create(NewNode.ephemeral("/mine"));
            goes.client().abandon().get();
            ensemble.passTime(Duration.ofHours(1));
            assertThat(ensemble.leader().sessions()).containsExactly(stays.session());
            stays.now().sync("/");
            assertThat(stays.now().exists("/mine")).isEmpty();
            observer.expire(stays.session());
            stays.await(SessionState.EXPIRED);
        }
    }

    /** These millions of ticks take longer than the followers wait for a silent leader. */
    @Test
    void twoWeeksPassWithoutAnElectionAndConnectedClientsKeepTheirSessions() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.of(3)) {
            TestServer leader = ensemble.leader();
            Clients.One client = clients.connect(ensemble.follower().connectString());

            ensemble.passTime(Duration.ofDays(14));

            client.now().sync("/");
            assertThat(ensemble.leader()).isSameAs(leader);
            assertThat(leader.sessions()).containsExactly(client.session());
        }
    }
}
