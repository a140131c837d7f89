package io.paddock.client.recipes.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.NewNode;
import io.paddock.client.NodeData;
import io.paddock.client.recipes.DoubleBarrier;
import io.paddock.client.recipes.FakeService;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.Queue;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.Semaphore;
import io.paddock.client.recipes.SequentialName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which sequential children the recipes count, and in which order. */
class ContendersTest {

    private final FakeService service = new FakeService();
    private final Client client = service.open().client();

    @BeforeEach
    void createParent() {
        client.create(NewNode.persistent("/p")).join();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # older child                                                  | lock  | read  | write
            _c_0123456789abcdef0123456789abcdef-lock-0000000000            | waits | waits | waits
            0123456789abcdef0123456789abcdef__lock__0000000000             | waits | waits | waits
            0123456789abcdef0123456789abcdef__rlock__0000000000            | waits | holds | waits
            0000000000                                                     | waits | waits | waits
            _c_01234567-89ab-cdef-0123-456789abcdef-lock-0000000000        | waits | holds | holds
            _c_01234567-89ab-cdef-0123-456789abcdef-__READ__0000000000     | holds | holds | waits
            _c_01234567-89ab-cdef-0123-456789abcdef-latch-0000000000       | holds | holds | holds
            settings                                                       | holds | holds | holds
            """)
    void aSequentialChildOfUnknownFormIsAContender(String child, String lock, String read, String write)
            throws Exception {
        client.create(NewNode.ephemeral("/p/" + child)).join();
        ReadWriteLock shared = new ReadWriteLock(client, "/p");
        assertThat(List.of(attempt(new Lock(client, "/p")), attempt(shared.read()), attempt(shared.write())))
                .containsExactly(lock, read, write);
    }

    @Test
    void aPersistentChildIsNoContender() throws Exception {
        client.create(NewNode.persistent("/p/entry-").sequential().data("entry"))
                .join();
        client.create(NewNode.persistent("/p/locks")).join();
        client.create(NewNode.persistent("/p/locks/entry-").sequential()).join();
        ReadWriteLock shared = new ReadWriteLock(client, "/p");
        for (Lock lock : List.of(
                new Lock(client, "/p"), shared.read(), shared.write(), new Semaphore(client, "/p", 1).leases(1))) {
            Lock.Held held = named(lock, "own").tryAcquire(Duration.ZERO).orElseThrow();
            assertThat(names(lock)).containsExactly("own");
            held.close();
        }
        assertThat(LeaderSelector.candidatesOf(client, "/p").join()).isEmpty();
        assertThat(Place.ofCandidate(client, "/p", Place.Kind.LATCH, "own").granted())
                .isCompleted();
        assertThat(LeaderElection.leaderOf(client, "/p").join()).hasValue("own");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock-", "other-", "entry-"})
    void aPersistentChildHidesNoHolder(String prefix) {
        client.create(NewNode.persistent("/p/entry-").sequential()).join();
        String holder = client.create(NewNode.ephemeral("/p/" + prefix).sequential())
                .join()
                .path();
        client.create(NewNode.persistent("/p/entry-").sequential()).join();
        var waiter = new Lock(client, "/p").acquireAsync();
        assertThat(waiter).isNotDone();
        client.delete(holder, Client.ANY_VERSION).join();
        assertThat(waiter).isCompleted();
    }

    @Test
    void aCandidateOfAnotherLibraryLeads() {
        client.create(NewNode.ephemeral("/p/0123456789abcdef0123456789abcdef__lock__")
                        .sequential()
                        .data("python"))
                .join();
        assertThat(LeaderElection.leaderOf(client, "/p").join()).hasValue("python");
        assertThat(LeaderSelector.candidatesOf(client, "/p").join()).containsExactly("python");
    }

    @Test
    void holdersHaveTheirDataAndTokenAndWaitersAreNotListed() throws Exception {
        ReadWriteLock lock = new ReadWriteLock(client, "/p");
        Lock.Held first = named(lock.read(), "a").acquire();
        Lock.Held second = named(lock.read().reentrant(), "b").acquire();
        var writer = named(lock.write(), "c").acquireAsync();
        var lateReader = named(lock.read(), "d").acquireAsync();
        assertThat(names(lock.read())).containsExactly("a", "b");
        assertThat(names(lock.write())).isEmpty();
        first.close();
        second.close();
        assertThat(names(lock.read())).isEmpty();
        assertThat(lateReader).isNotDone();
        assertThat(lock.write().holders().join().get(0).stat().czxid())
                .isEqualTo(writer.join().token());
    }

    @Test
    void theLocksOfAMultiLockKeepTheirOwnDataUnlessItHasData() throws Exception {
        Lock both = Lock.allOf(List.of(
                named(new Lock(client, "/p"), "lock"), named(new Semaphore(client, "/s", 2).leases(2), "lease")));
        Lock.Held held = both.acquire();
        assertThat(names(both)).containsExactly("lock", "lease", "lease");
        held.close();
        named(both, "all").acquire();
        assertThat(names(both)).containsExactly("all", "all", "all");
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, Integer.MIN_VALUE, -5})
    void anOverflowOfTheSequenceIsReportedAndLeavesNothing(int next) {
        Queue queue = new Queue(client, "/q");
        queue.put(new byte[] {1}).join();
        for (Runnable call : List.<Runnable>of(
                () -> queue.put(new byte[] {2}).join(),
                () -> new SequentialName(client, "/p", "n-").next().join(),
                () -> new DoubleBarrier(client, "/p", "a", 1).enter().join())) {
            service.setCounter("/p", next);
            service.setCounter("/q/items", next);
            assertThatThrownBy(call::run)
                    .hasCauseInstanceOf(DidNotHappenException.class)
                    .hasMessageContaining("sequence counter");
            assertThat(service.names("/p")).isEmpty();
            assertThat(service.names("/q/items")).hasSize(1);
        }
    }

    @Test
    void anItemThatAnEarlierReleasePutAfterAnOverflowComesLast() {
        Queue queue = new Queue(client, "/q");
        queue.put(new byte[] {1}).join();
        service.setCounter("/q/items", 2_147_483_000);
        queue.put(new byte[] {2}).join();
        service.setCounter("/q/items", -5);
        client.create(NewNode.persistent("/q/items/item-").sequential().data(new byte[] {3}))
                .join();
        for (int i = 1; i <= 3; i++) {
            assertThat(queue.take().join().data()).containsExactly(i);
        }
    }

    private static String attempt(Lock lock) throws InterruptedException {
        var held = lock.tryAcquire(Duration.ZERO);
        held.ifPresent(Lock.Held::close);
        return held.isPresent() ? "holds" : "waits";
    }

    private static Lock named(Lock lock, String name) {
        return lock.withData(name.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> names(Lock lock) {
        return lock.holders().join().stream().map(NodeData::text).toList();
    }
}
