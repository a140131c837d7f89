package io.paddock.tests.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.SessionInfo;
import io.paddock.client.SessionState;
import io.paddock.client.Transaction;
import io.paddock.client.recipes.Barrier;
import io.paddock.client.recipes.ConfigNode;
import io.paddock.client.recipes.Counter;
import io.paddock.client.recipes.DoubleBarrier;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.Semaphore;
import io.paddock.client.recipes.ServiceDiscovery;
import io.paddock.client.recipes.ServiceInstance;
import io.paddock.common.Acl;
import io.paddock.common.AuthId;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.AddWatchMode;
import io.paddock.common.protocol.WatchType;
import io.paddock.tests.client.ClientSuite;
import io.paddock.tests.client.ServerKind;
import io.paddock.testsupport.Eventually;
import io.paddock.testsupport.network.FaultyProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipes keep their promises whatever the application's own code does: block, throw, give up, or call twice. */
@Tag("long")
class RecipePromisesTest extends ClientSuite {

    private static final Duration SHORT_SESSION = Duration.ofSeconds(2);

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final AtomicBoolean uncertain = new AtomicBoolean();
    private FaultyProxy proxy;
    private Client steady;
    private String path;

    @BeforeEach
    void connect() throws Exception {
        proxy = new FaultyProxy(server.port());
        steady = client().async();
        path = steady.blocking()
                .create(NewNode.persistent("/promises").sequential())
                .path();
    }

    @AfterEach
    void release() throws IOException {
        released.complete(null);
        proxy.close();
    }

    @Test
    void aHolderWithAnEventBacklogLearnsThatItsSessionHasExpired() throws Exception {
        Client holder = opened(Client.builder(proxy.connectString()).sessionTimeout(Duration.ofSeconds(4)));
        Lock.Held old = new Lock(holder, path + "/lock").acquire();
        holder.blocking().addWatch(path, AddWatchMode.PERSISTENT, event -> released.join());
        for (int i = 0; i < 20; i++) {
            Transaction burst = new Transaction();
            for (int j = 0; j < 1000; j++) {
                burst.setData(path, null, Client.ANY_VERSION);
            }
            steady.blocking().commit(burst);
        }
        assertThat(new Lock(holder, path + "/free").tryAcquire(SOON)).isPresent();
        proxy.swallow();
        new Lock(steady, path + "/lock").acquire();
        assertThat(old.isHeld()).isFalse();
        get(old.lost());
        old.close();
    }

    @Test
    void aGrantThatExpiresInTheCallbackQueueIsNotDelivered() throws Exception {
        Client client = opened(Client.builder(proxy.connectString()).renewSession());
        List<CompletableFuture<?>> grants = grantBehindABlockedCallback(client);
        SessionInfo old = client.session().orElseThrow();
        endSession(server, old);
        Eventually.eventually(
                SOON, () -> assertThat(client.session().map(SessionInfo::id)).isNotEqualTo(Optional.of(old.id())));
        released.complete(null);
        for (CompletableFuture<?> grant : grants) {
            assertFails(grant, ErrorCode.SESSION_EXPIRED);
        }
    }

    @Test
    void aGrantIsNotDeliveredWhileItsSessionIsInDoubt() throws Exception {
        Client client = opened(Client.builder(proxy.connectString()).sessionTimeout(Duration.ofSeconds(60)));
        List<CompletableFuture<?>> grants = grantBehindABlockedCallback(client);
        proxy.refuse(true);
        proxy.cut();
        Eventually.eventually(SOON, () -> assertThat(client.state()).isEqualTo(SessionState.CONNECTING));
        CompletableFuture<?> laterCallback =
                client.forgetWatches("/none", WatchType.ANY).exceptionally(none -> null);
        released.complete(null);
        get(laterCallback);
        assertThat(grants).noneMatch(CompletableFuture::isDone);
        proxy.heal();
        for (CompletableFuture<?> grant : grants) {
            get(grant);
        }
    }

    /** Returns a grant of each kind. The server has made them all, and their delivery waits for {@link #released}. */
    private List<CompletableFuture<?>> grantBehindABlockedCallback(Client client) throws Exception {
        List<CompletableFuture<?>> grants = new ArrayList<>();
        get(new Queue(client, path + "/queue").put(bytes("job")));
        blockCallbacks(client);
        CompletableFuture<Void> requested = new CompletableFuture<>();
        proxy.beforeRequest(1, requested::join);
        grants.add(new Queue(client, path + "/queue").take());
        for (Lock lock : List.of(
                new Lock(client, path + "/lock"),
                new ReadWriteLock(client, path + "/rw").write(),
                new Semaphore(client, path + "/semaphore", 2).leases(2),
                Lock.allOf(List.of(new Lock(client, path + "/a"), new Lock(client, path + "/b"))))) {
            grants.add(lock.acquireAsync());
        }
        requested.complete(null);
        for (String parent : List.of("/queue/claims", "/lock", "/rw", "/semaphore/leases", "/b")) {
            Eventually.eventually(
                    SOON,
                    () -> assertThat(steady.blocking().exists(path + parent))
                            .hasValueSatisfying(
                                    stat -> assertThat(stat.numChildren()).isPositive()));
        }
        new Lock(client, path + "/later").acquire().close(); // Its steps follow those of the grants.
        return grants;
    }

    @Test
    void aLeaderWhoseRequestsVanishIsUncertainAlthoughEventsArrive() throws Exception {
        Client client = opened(Client.builder(proxy.connectString()).sessionTimeout(Duration.ofSeconds(6)));
        client.blocking().addWatch(path, AddWatchMode.PERSISTENT, event -> {});
        LeaderElection.stand(client, path + "/election", "a", listener(() -> {}));
        assertThat(next()).isEqualTo("elected");
        proxy.swallowRequests();
        Eventually.eventually(SOON, () -> {
            steady.blocking().setData(path, null, Client.ANY_VERSION);
            assertThat(uncertain).isTrue();
        });
        assertThat(client.state())
                .as("the signal precedes the end of the connection")
                .isEqualTo(SessionState.CONNECTED);
    }

    @Test
    void resultsThatWaitForABlockedCallbackAreBoundedButReleasesAreNotRejected() throws Exception {
        Client client = opened(builder().outstandingMax(20));
        Lock lock = new Lock(client, path + "/lock");
        Lock.Held held = lock.acquire();
        Counter counter = new Counter(client, path + "/counter");
        Queue queue = new Queue(client, path + "/queue");
        blockCallbacks(client);
        List<CompletableFuture<Long>> adds = new ArrayList<>();
        // An add that finishes before its call returns needs no callback.
        while (adds.stream().filter(add -> !add.isDone()).count() < 20) {
            adds.add(counter.add(1));
        }
        for (CompletableFuture<?> call :
                List.of(counter.add(1), queue.put(bytes("job")), queue.take(), lock.acquireAsync())) {
            assertThat(call).isDone();
            assertFails(call, ErrorCode.THROTTLED_OP);
        }
        CompletableFuture<Void> release = held.releaseAsync();
        released.complete(null);
        get(release);
        adds.forEach(CompletableFuture::join);
        assertThat(get(counter.add(1))).isEqualTo(adds.size() + 1);
    }

    @Test
    void aBlockingGrantWaitsForEarlierCallbacks() throws Exception {
        Client client = opened(builder());
        get(new Queue(client, path + "/queue").put(bytes("job")));
        for (Callable<?> grant : List.<Callable<?>>of(
                new Lock(client, path + "/lock")::acquire,
                new Queue(client, path + "/queue")::takeAndWait,
                () -> new Barrier(client, path + "/down").await(SOON))) {
            CompletableFuture<Void> returned = new CompletableFuture<>();
            CompletableFuture<Void> blocked = new CompletableFuture<>();
            var _ = inCallback(client, () -> {
                blocked.complete(null);
                return returned.join();
            });
            get(blocked);
            long start = System.nanoTime();
            grant.call();
            returned.complete(null);
            // A lower bound, which a slow machine cannot break.
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
        }
    }

    @Test
    void aThreadThatWaitsForAResultDoesNotOvertakeEarlierCallbacks() throws Exception {
        Client client = opened(builder());
        Lock.Held held = new Lock(steady, path).acquire();
        CompletableFuture<Lock.Held> grant = new Lock(client, path).acquireAsync();
        Thread waiter = startWaiting(grant);
        blockCallbacks(client);
        held.close();
        // The recipes' steps run in order, so the grant is ready when a later lock is held.
        for (int i = 0; i < 3; i++) {
            new Lock(client, path + "-later").acquire().close();
        }
        assertThat(grant).isNotDone();
        released.complete(null);
        waiter.join();
        assertThat(get(grant).isHeld()).isTrue();
    }

    @Test
    void aStageOfAnAwaitedResultRunsAsACallback() throws Exception {
        Client client = opened(builder());
        Lock.Held held = new Lock(steady, path).acquire();
        CompletableFuture<Lock.Held> grant = new Lock(client, path).acquireAsync();
        CompletableFuture<Boolean> doneByCallback = new CompletableFuture<>();
        Thread waiter = startWaiting(grant);
        // The latest stage runs first, so the waiter is still asleep.
        var _ = grant.thenRun(() -> doneByCallback.complete(client.isCallbackThread()));
        held.close();
        assertThat(get(doneByCallback)).isTrue();
        waiter.join();
    }

    private static Thread startWaiting(CompletableFuture<?> future) {
        Thread waiter = new Thread(future::join);
        waiter.start();
        Eventually.eventually(SOON, () -> assertThat(waiter.getState()).isEqualTo(Thread.State.WAITING));
        return waiter;
    }

    @Test
    void closeAsyncCompletesAfterTheLossSignals() throws Exception {
        Client client = opened(builder());
        Lock.Held held = new Lock(client, path + "/lock").acquire();
        LeaderElection.stand(client, path + "/election", "a", listener(() -> {}));
        assertThat(next()).isEqualTo("elected");
        List<Boolean> signalled =
                get(client.closeAsync().thenApply(closed -> List.of(held.lost().isDone(), heard.contains("deposed"))));
        assertThat(signalled).containsOnly(true);
    }

    @Test
    void aSmallItemThatCannotBeClaimedIsRejected() throws Exception {
        Queue queue = new Queue(opened(builder().requestBytesMax(4096)), path);
        assertFails(queue.put(new byte[3900]), ErrorCode.MARSHALLING_ERROR);
    }

    private static void assertFails(CompletableFuture<?> call, ErrorCode error) throws Exception {
        Throwable problem = get(call.handle((result, failure) -> failure));
        assertThat(problem)
                .isInstanceOfSatisfying(
                        DidNotHappenException.class,
                        e -> assertThat(e.is(error)).as("%s", e).isTrue());
    }

    @Test
    void aClientThatIsClosingHoldsNoLock() throws Exception {
        Client holder = opened(Client.builder(proxy.connectString()));
        Lock.Held old = new Lock(holder, path).acquire();
        proxy.swallow();
        var _ = holder.closeAsync();
        assertThat(old.isHeld()).as("the server may have executed the close").isFalse();
    }

    @Test
    void leadersLearnOfALossWhileAnotherCallbackIsBlocked() throws Exception {
        Client client = opened(builder().renewSession());
        CountDownLatch leads = new CountDownLatch(1);
        CompletableFuture<Void> interrupted = new CompletableFuture<>();
        LeaderSelector selector = LeaderSelector.stand(client, path + "/selector", "a", token -> {
            leads.countDown();
            try {
                new CountDownLatch(1).await();
            } finally {
                interrupted.complete(null);
            }
        });
        LeaderElection election = LeaderElection.stand(client, path + "/election", "a", listener(() -> {}));
        assertThat(next()).isEqualTo("elected");
        leads.await();
        blockCallbacks(client);
        endSession(server, client.session().orElseThrow());
        get(interrupted);
        assertThat(next()).isEqualTo("deposed");
        Eventually.eventually(SOON, () -> assertThat(election.isLeader()).isTrue());
        selector.close();
        election.close();
    }

    @Test
    void aListenerIsNotNotifiedOfALeadershipThatIsAlreadyLost() throws Exception {
        Client client = opened(builder());
        blockCallbacks(client);
        LeaderElection election = LeaderElection.stand(client, path, "a", listener(() -> {}));
        Eventually.eventually(SOON, () -> assertThat(election.isLeader()).isTrue());
        endSession(server, client.session().orElseThrow());
        Eventually.eventually(SOON, () -> assertThat(client.isEnded()).isTrue());
        released.complete(null);
        client.close();
        assertThat(heard).isEmpty();
    }

    @Test
    void aCandidateRejoinsTheElectionWhileTheCommonPoolIsBusy() throws Exception {
        Client client = opened(builder().renewSession());
        LeaderElection first = LeaderElection.stand(steady, path, "first", listener(() -> {}));
        assertThat(next()).isEqualTo("elected");
        LeaderElection.stand(client, path, "second", listener(() -> {}));
        Eventually.eventually(
                SOON,
                () -> assertThat(get(LeaderElection.candidatesOf(client, path))).hasSize(2));
        CountDownLatch busy = new CountDownLatch(1); // Unlike a future, a latch does not make the pool grow.
        try {
            for (int i = 0; i < 2 * ForkJoinPool.getCommonPoolParallelism(); i++) {
                var _ = ForkJoinPool.commonPool().submit(() -> busy.await(2, TimeUnit.MINUTES));
            }
            endSession(client);
            first.close();
            assertThat(next()).isEqualTo("elected");
        } finally {
            busy.countDown();
        }
    }

    @Test
    void aCandidateWhoseListenerThrowsACheckedExceptionIsDeposedAndRejoinsTheElection() throws Exception {
        Client client = opened(builder().renewSession());
        LeaderElection.stand(
                client,
                path,
                "a",
                listener(() -> RecipeWorker.<RuntimeException>raise(new IOException("a listener's bug"))));
        assertThat(next()).isEqualTo("elected");
        endSession(client);
        assertThat(List.of(next(), next())).containsExactly("deposed", "elected");
    }

    @Test
    void aSelectorWhoseTaskThrowsAnErrorQueuesAgain() throws Exception {
        LeaderSelector selector = LeaderSelector.stand(steady, path, "a", token -> {
            heard.add("leads");
            throw new NoClassDefFoundError("a task's bug");
        });
        assertThat(List.of(next(), next())).containsOnly("leads");
        selector.close();
    }

    @Test
    void aPutWhoseItemIsDoneBeforeItsResponseIsLostIsNotRepeated() throws Exception {
        Client producer = opened(Client.builder(proxy.connectString()));
        Queue in = new Queue(producer, path);
        Queue out = new Queue(steady, path);
        steady.blocking().create(NewNode.persistent(path + "/items"));
        producer.blocking().sync("/");
        proxy.swallowReplies();
        CompletableFuture<Void> put = in.put(bytes("pay the invoice"));
        get(get(out.take()).done());
        proxy.cut();
        proxy.heal();
        Throwable failure = get(put.handle((done, problem) -> problem));
        assertThat(failure == null || failure instanceof MayHaveHappenedException)
                .as("%s", failure)
                .isTrue();
        assertThat(get(out.size())).isZero();
    }

    @Test
    void theLargestItemThatCanBePutCanBeTaken() throws Exception {
        Queue queue = new Queue(steady, path);
        int size = 1 << 20;
        for (; !get(queue.put(new byte[size]).handle((done, failure) -> failure == null)); size -= 16) {
            assertThat(size).isGreaterThan(1_040_000);
        }
        get(queue.put(new byte[size]));
        Queue.Item second = get(get(queue.take()).doneAndTake());
        assertThat(second.data()).hasSize(size);
        get(second.done());
    }

    @Test
    void aLockWaitsForTheHoldersOfOtherLibraries() throws Exception {
        String id = "0123456789abcdef0123456789abcdef";
        for (String name : List.of("_c_" + id + "-lock-", id + "__lock__", id + "__rlock__", "x")) {
            String foreign = steady.blocking()
                    .create(NewNode.ephemeral(path + "/" + name).sequential())
                    .path();
            Lock lock = new Lock(steady, path);
            assertThat(lock.tryAcquire(Duration.ZERO)).as(name).isEmpty();
            CompletableFuture<Lock.Held> waiting = lock.acquireAsync();
            steady.blocking().delete(foreign, Client.ANY_VERSION);
            get(waiting).close();
        }
    }

    @Test
    void anUnreadableContenderKeepsTheLock() throws Exception {
        Transaction entries = new Transaction();
        for (int i = 0; i < 100; i++) {
            entries.create(NewNode.persistent(path + "/entry-").sequential());
        }
        steady.blocking().commit(entries);
        String holder = get(steady.create(NewNode.ephemeral(path + "/unreadable-")
                        .sequential()
                        .acl(List.of(new Acl(Acl.WRITE, AuthId.ANYONE)))))
                .path();
        Lock lock = new Lock(opened(Client.builder(proxy.connectString())), path);
        assertThat(lock.tryAcquire(Duration.ZERO)).isEmpty();
        get(steady.delete(holder, Client.ANY_VERSION));
        get(lock.acquireAsync()).close();
    }

    @Test
    void anInterruptedProtectedCreateLeavesNoZnode() throws Exception {
        Client client = opened(Client.builder(proxy.connectString()));
        for (NewNode node : List.of(NewNode.ephemeral("/a-"), NewNode.persistent("/a-"))) {
            Client view = client.namespace(path);
            view.blocking().create(NewNode.ephemeral("/first"));
            view.blocking().delete("/first", Client.ANY_VERSION);
            int before = steady.blocking().getChildren(path).stat().cversion();
            Thread caller = Thread.currentThread();
            CompletableFuture<Void> gaveUp = new CompletableFuture<>();
            proxy.beforeRequest(1, () -> {
                caller.interrupt();
                gaveUp.join();
            });
            try {
                assertThatThrownBy(() -> view.blocking().create(node.protectedSequential()))
                        .isInstanceOf(InterruptedException.class);
            } finally {
                gaveUp.complete(null);
            }
            Eventually.eventually(
                    SOON,
                    () -> assertThat(steady.blocking().getChildren(path).stat().cversion())
                            .as("one create and one delete")
                            .isEqualTo(before + 2));
        }
    }

    @Test
    void anInterruptedWaitIsCancelledAndLeavesNoZnode() throws Exception {
        Queue queue = new Queue(steady, path + "/queue");
        Lock lock = new Lock(steady, path + "/lock");
        Lock.Held held = lock.acquire();
        for (CompletableFuture<?> wait : List.of(
                queue.take(), lock.acquireAsync(), new DoubleBarrier(steady, path + "/barrier", "a", 2).enter())) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(wait::get).isInstanceOf(InterruptedException.class);
            assertThat(wait).isCancelled();
        }
        held.close();
        get(queue.put(bytes("job")));
        get(get(queue.take()).done());
        Eventually.eventually(
                SOON, () -> assertThat(steady.blocking().getEphemerals("/")).isEmpty());
    }

    @Test
    void inALongOutageCloseDoesNotWaitAndABarrierDoes() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        Client client = opened(Client.builder(proxy.connectString())
                .sessionTimeout(SHORT_SESSION)
                .connectionWait(Duration.ofMillis(500))
                .requestListener((operation, znode) -> failure -> reads.addAndGet(operation == OpCode.GET_DATA ? 1 : 0))
                .renewSession());
        Client patient = opened(Client.builder(proxy.connectString())
                .sessionTimeout(SHORT_SESSION)
                .connectionWait(Duration.ofHours(1))
                .renewSession());
        get(client.connected());
        LeaderElection election = LeaderElection.stand(patient, path + "/election", "a", listener(() -> {}));
        assertThat(next()).isEqualTo("elected");
        get(new Barrier(steady, path + "/barrier").raise());
        CompletableFuture<Void> passed = new Barrier(client, path + "/barrier").passed();
        Eventually.eventually(SOON, () -> assertThat(reads).hasPositiveValue());
        proxy.refuse(true);
        proxy.cut();
        assertThat(next()).isEqualTo("deposed");
        assertThat(uncertain).isTrue();
        Eventually.eventually(
                SOON, () -> assertThat(passed.isDone() || reads.get() >= 3).isTrue());
        get(election.closeAsync());
        assertThat(passed).isNotDone();
        get(new Barrier(steady, path + "/barrier").lower());
        proxy.heal();
        get(passed);
    }

    @Test
    void aSecondRegistrationOfAnIdReplacesTheFirst() throws Exception {
        ServiceDiscovery registry = new ServiceDiscovery(steady, path);
        ServiceDiscovery.Registration first = registry.register("s", new ServiceInstance("id", "first", 1));
        get(first.registered());
        ServiceDiscovery.Registration current =
                new ServiceDiscovery(steady.namespace(path), "/").register("s", new ServiceInstance("id", "second", 1));
        get(current.registered());
        assertThatThrownBy(() -> get(first.reportLoad(1))).hasCauseInstanceOf(DidNotHappenException.class);
        get(first.withdraw());
        NodeData node = steady.blocking().getData(path + "/s/id");
        assertThat(node.text()).contains("second");
        assertThat(node.version()).isEqualTo(1);
        for (int i = 0; i < 10; i++) {
            current.close();
            current = registry.register("s", new ServiceInstance("id", "host" + i, 1));
            get(current.registered());
            assertThat(steady.blocking().getData(path + "/s/id").text()).contains("host" + i);
        }
    }

    @Test
    void aBurstOfChangesCostsNoMoreWritesThanChanges() throws Exception {
        AtomicInteger writes = new AtomicInteger();
        Client client = opened(builder().requestListener((operation, znode) -> {
            writes.addAndGet(operation == OpCode.SET_DATA ? 1 : 0);
            return null;
        }));
        List<CompletableFuture<Long>> adds = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            adds.add(new Counter(client, path).add(1));
        }
        assertThat(adds.stream().map(CompletableFuture::join))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, 150).boxed().toList());
        assertThat(writes.getAndSet(0)).isLessThanOrEqualTo(150);
        try (ConfigNode config = ConfigNode.follow(client, path)) {
            List<CompletableFuture<?>> updates = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                updates.add(config.update(old -> old));
            }
            updates.forEach(CompletableFuture::join);
        }
        assertThat(writes).hasValue(20);
    }

    @Test
    void aVeryShortTimeoutStillSucceedsIfNoWaitIsNeeded() throws Exception {
        Duration instant = Duration.ofNanos(1);
        Client client = opened(Client.builder(proxy.connectString()));
        get(client.connected());
        assertSucceedsWithLatency(
                () -> new Lock(client, path + "/lock").tryAcquire(instant).isPresent());
        assertThat(new Lock(client, path + "/lock").tryAcquire(instant)).isEmpty();
        assertSucceedsWithLatency(() -> new Barrier(client, path + "/down").await(instant));
        get(new Queue(client, path + "/queue").put(bytes("job")));
        assertSucceedsWithLatency(
                () -> new Queue(client, path + "/queue").poll(instant).isPresent());
    }

    /** Repeats the call, because a slow disk may take longer than the 2 s for which the call waits for responses. */
    private void assertSucceedsWithLatency(Callable<Boolean> call) {
        Eventually.eventually(SOON, () -> {
            proxy.beforeRequest(1, () -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50)));
            assertThat(call.call()).isTrue();
        });
    }

    private void blockCallbacks(Client client) throws Exception {
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        var _ = inCallback(client, () -> {
            blocked.complete(null);
            return released.join();
        });
        get(blocked);
    }

    private LeaderElection.Listener listener(Runnable afterElected) {
        return new LeaderElection.Listener() {
            @Override
            public void onElected(long token) {
                heard.add("elected");
                afterElected.run();
            }

            @Override
            public void onDeposed() {
                heard.add("deposed");
            }

            @Override
            public void onUncertain() {
                uncertain.set(true);
            }

            @Override
            public void onCertain() {
                uncertain.set(false);
            }
        };
    }

    private String next() throws InterruptedException {
        return heard.poll(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    /** {@link RecipePromisesOnZooKeeperTest} has the other server. */
    public static List<ServerKind> kinds() {
        return List.of(ServerKind.PADDOCK);
    }
}
