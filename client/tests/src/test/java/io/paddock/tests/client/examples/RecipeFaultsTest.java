package io.paddock.tests.client.examples;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.paddock.client.Client;
import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import io.paddock.client.WatchEvent;
import io.paddock.client.recipes.Barrier;
import io.paddock.client.recipes.ConfigNode;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.GroupMembership;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.SequentialName;
import io.paddock.client.recipes.TreeCache;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestEnsemble;
import io.paddock.testing.TestServer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each recipe against the fault that matters most to it. */
@PaddockTest
class RecipeFaultsTest {

    private TestServer server;
    private Client client;
    private Client other;

    @BeforeEach
    void connect() {
        client = Client.builder(server.connectString()).renewSession().open();
        other = Client.open(server.connectString());
    }

    @AfterEach
    void close() {
        client.close();
        other.close();
    }

    private static <T> T soon(CompletableFuture<T> future) throws Exception {
        return future.get(10, TimeUnit.SECONDS);
    }

    private void expireClient() {
        server.expire(client.session().orElseThrow().id());
    }

    @Test
    void aLeaderWhoseSessionExpiresIsDeposedAndRejoinsTheElection() throws Exception {
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        LeaderElection election = LeaderElection.stand(client, "/leader", "a", new LeaderElection.Listener() {
            @Override
            public void onElected(long token) {
                told.add("elected");
            }

            @Override
            public void onDeposed() {
                told.add("deposed");
            }
        });
        assertEquals("elected", told.poll(10, TimeUnit.SECONDS));
        expireClient();
        assertEquals("deposed", told.poll(10, TimeUnit.SECONDS));
        assertEquals("elected", told.poll(10, TimeUnit.SECONDS));
        election.close();
    }

    @Test
    void aCrashedReaderDoesNotBlockAWriter() throws Exception {
        new ReadWriteLock(client, "/catalogue").read().acquire();
        CompletableFuture<Lock.Held> writer =
                new ReadWriteLock(other, "/catalogue").write().acquireAsync();
        soon(client.abandon());
        server.passTime(Duration.ofMinutes(1));
        soon(writer).close();
    }

    @Test
    void aGroupMemberRejoinsAfterItsSessionExpires() throws Exception {
        soon(GroupMembership.join(client, "/workers", "a", new byte[0]).joined());
        expireClient(); // The member is gone when this returns.
        CompletableFuture<WatchEvent> back = new CompletableFuture<>();
        if (soon(other.exists("/workers/a", back::complete)).isEmpty()) {
            soon(back);
        }
        GroupMembership group = soon(GroupMembership.follow(other, "/workers").ready());
        assertEquals(Set.of("a"), group.members().keySet());
        group.close();
    }

    @Test
    void anIncrementWhoseResponseIsLostIsCountedOnce() throws Exception {
        Counter visits = new Counter(client, "/visits");
        soon(visits.add(1));
        server.breakBeforeNextAnswer();
        soon(visits.add(1));
        assertEquals(2, soon(visits.get()));
    }

    @Test
    void aSequentialNameStaysUniqueIfItsResponseIsLost() throws Exception {
        soon(client.create(NewNode.persistent("/orders")));
        server.breakBeforeNextAnswer();
        String first = soon(new SequentialName(client, "/orders", "order-").next());
        assertNotEquals(first, soon(new SequentialName(other, "/orders", "order-").next()));
    }

    @Test
    void anotherWorkerTakesTheJobOfADeadWorker() throws Exception {
        soon(new Queue(other, "/jobs").put(new byte[] {7}));
        soon(new Queue(client, "/jobs").take());
        CompletableFuture<Queue.Item> next = new Queue(other, "/jobs").take();
        expireClient();
        assertArrayEquals(new byte[] {7}, soon(next).data());
        soon(soon(next).done());
    }

    @Test
    void aConfigNodeSeesAChangeAfterAServerRestart() throws Exception {
        soon(other.create(NewNode.persistent("/config").data("1")));
        ConfigNode config = soon(ConfigNode.follow(client, "/config").ready());
        TreeCache cache = soon(TreeCache.follow(client, "/").ready());
        CompletableFuture<String> changed = new CompletableFuture<>();
        config.addListener(value -> changed.complete(value.orElseThrow().text()));
        server.kill();
        server.startAgain();
        soon(other.connected());
        soon(other.setData("/config", new byte[] {'2'}, -1).exceptionallyCompose(lost -> {
            return other.setData("/config", new byte[] {'2'}, -1); // It may twice become the same.
        }));
        assertEquals("2", soon(changed));
        config.close();
        cache.close();
    }

    @Test
    void aBarrierHoldsWhileTheLeaderChanges(TestEnsemble ensemble) throws Exception {
        try (Client there = Client.open(ensemble.connectString())) {
            Barrier maintenance = new Barrier(there, "/maintenance");
            soon(maintenance.raise());
            CompletableFuture<Void> passed = maintenance.passed();
            ensemble.leader().kill();
            ensemble.awaitServing();
            assertFalse(passed.isDone());
            soon(maintenance.lower());
            soon(passed);
            assertNotEquals(SessionState.EXPIRED, there.state());
        }
    }
}
