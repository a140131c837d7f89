package io.paddock.tests.client.locks;

import static io.paddock.tests.client.locks.Participant.SOON;
import static io.paddock.tests.client.locks.Participant.awaitChildren;
import static io.paddock.tests.client.locks.Participant.settle;
import static io.paddock.tests.client.locks.Participant.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.Semaphore;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Paddock's and Curator's recipes in one group. All recipes share each fault, because Curator needs a second or two to reconnect. */
@PaddockTest
@Timeout(120)
@Tag("long")
class CuratorMixTest {

    private TestServer server;
    private Client paddock;
    private CuratorFramework curator;
    private Client waitingPaddock;
    private CuratorFramework waitingCurator;

    /** A holder from one library, and a waiter from the other. */
    private record Pair(Recipe recipe, String path, Participant holder, Participant waiter) {}

    @BeforeEach
    void connect() {
        paddock = Client.builder(server.connectString()).renewSession().open();
        waitingPaddock = Client.builder(server.connectString()).renewSession().open();
        curator = CuratorFrameworkFactory.newClient(server.connectString(), new RetryForever(10));
        waitingCurator = CuratorFrameworkFactory.newClient(server.connectString(), new RetryForever(10));
        curator.start();
        waitingCurator.start();
    }

    @AfterEach
    void close() {
        List.of(curator, waitingCurator).parallelStream().forEach(CuratorFramework::close);
        paddock.close();
        waitingPaddock.close();
    }

    @Test
    void holdersKeepWaitersOutAcrossALostConnection() throws Exception {
        List<Pair> pairs = startPairs();
        CompletableFuture<Void> reconnected =
                CompletableFuture.allOf(reconnected(curator), reconnected(waitingCurator));
        server.breakConnections();
        soon(reconnected);
        settle(waitingPaddock);
        for (Pair pair : pairs) {
            pair.recipe().awaitWaiters(waitingPaddock, pair.path(), 1);
            assertThat(pair.waiter().holding).as(pair.path()).isNotDone();
            pair.holder().finish();
            soon(pair.waiter().holding);
            pair.waiter().finish();
        }
    }

    @Test
    void waitersTakeOverWhenTheHoldersSessionsExpire() throws Exception {
        List<Pair> pairs = startPairs();
        expire(paddock, curator);
        for (Pair pair : pairs) {
            soon(pair.waiter().holding);
            pair.waiter().finish();
            pair.holder().released.complete(null);
        }
        for (Pair pair : pairs) {
            pair.holder().finish();
        }
    }

    @Test
    void expiredWaitersGetNothingBeforeTheHoldersRelease() throws Exception {
        List<Pair> pairs = startPairs();
        CompletableFuture<Void> reconnected = reconnected(waitingCurator);
        expire(waitingPaddock, waitingCurator);
        soon(reconnected);
        for (Pair pair : pairs) {
            boolean election = pair.recipe() == Recipe.LEADER_ELECTION || pair.recipe() == Recipe.LEADER_SELECTOR;
            if (pair.path().startsWith("/curator-holds") && !election) {
                assertThat(pair.waiter().holding)
                        .failsWithin(SOON)
                        .withThrowableThat()
                        .withCauseInstanceOf(DidNotHappenException.class);
                pair.holder().finish();
            } else {
                // Curator's acquire(2) still counts the lease of its expired session, so it may return with only the
                // one that is free.
                if (pair.recipe() != Recipe.SEMAPHORE) {
                    assertThat(pair.waiter().holding).as(pair.path()).isNotDone();
                }
                pair.holder().finish();
                pair.waiter().finish();
            }
        }
    }

    @Test
    void bothLibrariesReadTheSameCandidates() throws Exception {
        List<String> names = List.of("zoë", "curator-ü", "last");
        List<Participant> all = new ArrayList<>();
        for (Recipe recipe : List.of(Recipe.LEADER_ELECTION, Recipe.LEADER_SELECTOR)) {
            String path = "/" + recipe;
            for (int i = 0; i < names.size(); i++) {
                String name = names.get(i);
                all.add(Participant.start(
                        i == 1 ? recipe.curator(curator, path, name) : recipe.paddock(paddock, path, name)));
                recipe.awaitWaiters(paddock, path, i);
            }
        }
        assertCandidates(names);
        all.get(0).finish();
        all.get(3).finish();
        assertCandidates(names.subList(1, 3));
        for (Participant participant : all) {
            participant.finish();
        }
    }

    private void assertCandidates(List<String> names) throws Exception {
        LeaderLatch latch = new LeaderLatch(curator, "/LEADER_ELECTION");
        var selector = new org.apache.curator.framework.recipes.leader.LeaderSelector(
                curator, "/LEADER_SELECTOR", new LeaderSelectorListenerAdapter() {
                    @Override
                    public void takeLeadership(CuratorFramework unused) {}
                });
        assertThat(latch.getParticipants()).map(one -> one.getId()).isEqualTo(names);
        assertThat(selector.getParticipants()).map(one -> one.getId()).isEqualTo(names);
        assertThat(latch.getLeader().getId()).isEqualTo(names.get(0));
        assertThat(selector.getLeader().getId()).isEqualTo(names.get(0));
        assertThat(soon(LeaderElection.candidatesOf(paddock, "/LEADER_ELECTION")))
                .isEqualTo(names);
        assertThat(soon(LeaderSelector.candidatesOf(paddock, "/LEADER_SELECTOR")))
                .isEqualTo(names);
        assertThat(soon(LeaderElection.leaderOf(paddock, "/LEADER_ELECTION"))).contains(names.get(0));
        assertThat(soon(LeaderSelector.leaderOf(paddock, "/LEADER_SELECTOR"))).contains(names.get(0));
    }

    @Test
    void aDowngradedCuratorWriterAdmitsReadersButNoWriter() throws Exception {
        InterProcessReadWriteLock theirs = new InterProcessReadWriteLock(curator, "/rw");
        ReadWriteLock ours = new ReadWriteLock(paddock, "/rw");
        theirs.writeLock().acquire();
        CompletableFuture<Lock.Held> reader = ours.read().acquireAsync();
        CompletableFuture<Lock.Held> writer = ours.write().acquireAsync();
        settle(paddock);
        theirs.readLock().acquire();
        theirs.writeLock().release();
        soon(reader).close();
        settle(paddock);
        assertThat(writer).isNotDone();
        theirs.readLock().release();
        soon(writer).close();
    }

    @Test
    void bothLibrariesCountEachOthersLeases() throws Exception {
        InterProcessSemaphoreV2 theirs = new InterProcessSemaphoreV2(curator, "/s", 3);
        Lock ours = new Semaphore(paddock, "/s", 3).leases(1);
        Lock.Held first = ours.acquire();
        Lease second = theirs.acquire();
        Lock.Held third = ours.acquire();
        assertThat(theirs.getParticipantNodes()).hasSize(3);
        assertThat(theirs.acquire(50, TimeUnit.MILLISECONDS)).isNull();
        assertThat(ours.tryAcquire(Duration.ZERO)).isEmpty();
        second.close();
        ours.acquire().close();
        first.close();
        third.close();
        awaitChildren(paddock, "/s/leases", 0);
    }

    private List<Pair> startPairs() throws Exception {
        List<Pair> pairs = new ArrayList<>();
        for (Recipe recipe : Recipe.values()) {
            String ours = "/paddock-holds/" + recipe;
            String theirs = "/curator-holds/" + recipe;
            pairs.add(start(
                    recipe,
                    ours,
                    recipe.paddock(paddock, ours, "a"),
                    recipe.rival().curator(waitingCurator, ours, "b")));
            pairs.add(start(
                    recipe,
                    theirs,
                    recipe.curator(curator, theirs, "a"),
                    recipe.rival().paddock(waitingPaddock, theirs, "b")));
        }
        settle(waitingPaddock);
        assertThat(pairs).noneMatch(pair -> pair.waiter().holding.isDone());
        return pairs;
    }

    private Pair start(Recipe recipe, String path, Participant.Turn holds, Participant.Turn waits) throws Exception {
        Participant holder = Participant.start(holds);
        soon(holder.holding);
        recipe.awaitWaiters(paddock, path, 0);
        Participant waiter = Participant.start(waits);
        recipe.awaitWaiters(paddock, path, 1);
        return new Pair(recipe, path, holder, waiter);
    }

    private void expire(Client ours, CuratorFramework theirs) throws Exception {
        server.expire(ours.session().orElseThrow().id());
        server.expire(theirs.getZookeeperClient().getZooKeeper().getSessionId());
    }

    private static CompletableFuture<Void> reconnected(CuratorFramework client) {
        CompletableFuture<Void> reconnected = new CompletableFuture<>();
        client.getConnectionStateListenable().addListener((_, state) -> {
            if (state == ConnectionState.RECONNECTED) {
                reconnected.complete(null);
            }
        });
        return reconnected;
    }
}
