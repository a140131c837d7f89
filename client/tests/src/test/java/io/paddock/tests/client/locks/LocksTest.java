package io.paddock.tests.client.locks;

import static io.paddock.tests.client.locks.Participant.SOON;
import static io.paddock.tests.client.locks.Participant.awaitChildren;
import static io.paddock.tests.client.locks.Participant.settle;
import static io.paddock.tests.client.locks.Participant.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.Semaphore;
import io.paddock.testing.PaddockTest;
import io.paddock.testing.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The semaphore, the reentrant lock and the multi-lock, with the testing kit's faults. */
@PaddockTest
@Timeout(60)
class LocksTest {

    private TestServer server;
    private Client client;
    private Client other;

    @BeforeEach
    void connect() throws Exception {
        client = Client.builder(server.connectString()).renewSession().open();
        other = Client.open(server.connectString());
        soon(client.connected());
        soon(other.connected());
    }

    @AfterEach
    void close() {
        client.close();
        other.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"REENTRANT_LOCK", "MULTI_LOCK", "SEMAPHORE", "LEADER_SELECTOR"})
    void lostRequestsAndResponsesLeaveNoZnodeBehind(Recipe recipe) throws Exception {
        for (Runnable fault : List.<Runnable>of(server::breakBeforeNextAnswer, server::breakBeforeNextWrite)) {
            // The first turn creates the parents, so that the fault hits a create that succeeds.
            Participant.start(recipe.paddock(client, "/r", "a")).finish();
            fault.run();
            Participant holder = Participant.start(recipe.paddock(client, "/r", "a"));
            soon(holder.holding);
            recipe.awaitWaiters(other, "/r", 0);
            fault.run();
            holder.finish();
            assertThat(soon(client.getEphemerals("/"))).isEmpty();
        }
    }

    @Test
    void leasesAreGrantedInOrderAndAllOrNone() throws Exception {
        Semaphore semaphore = new Semaphore(client, "/s", 3);
        Lock.Held two = semaphore.leases(2).acquire();
        CompletableFuture<Lock.Held> three = semaphore.leases(3).acquireAsync();
        CompletableFuture<Lock.Held> one = semaphore.leases(1).acquireAsync();
        settle(client);
        assertThat(List.of(three, one)).noneMatch(CompletableFuture::isDone);
        two.close();
        assertThat(soon(three).token()).isGreaterThan(two.token());
        settle(client);
        assertThat(one).isNotDone();
        soon(three).close();
        assertThat(soon(one).token()).isGreaterThan(soon(three).token());
    }

    @Test
    void aLeaseIsLostWithItsSessionOrItsZnode() throws Exception {
        Lock both = new Semaphore(client, "/s", 2).leases(2);
        Lock.Held held = both.acquire();
        soon(other.delete(
                "/s/leases/" + soon(other.getChildren("/s/leases")).names().get(1), Client.ANY_VERSION));
        soon(held.lost());
        assertThat(held.isHeld()).isFalse();
        held.close();

        held = both.acquire();
        CompletableFuture<Lock.Held> next =
                new Semaphore(other, "/s", 2).leases(1).acquireAsync();
        expire();
        soon(held.lost());
        assertThat(soon(next).isHeld()).isTrue();
    }

    @Test
    void aWaiterThatGivesUpLeavesNoZnodeBehind() throws Exception {
        Lock.Held lease = new Semaphore(other, "/s", 1).leases(1).acquire();
        Lock lock = Lock.allOf(List.of(new Lock(client, "/a"), new Semaphore(client, "/s", 1).leases(1)))
                .reentrant();
        assertThat(lock.tryAcquire(Duration.ZERO)).isEmpty();
        assertThat(soon(client.getEphemerals("/"))).isEmpty();
        for (int micros = 1; micros < 20_000; micros *= 2) {
            assertThat(lock.tryAcquire(Duration.ofNanos(1000L * micros))).isEmpty();
            assertThat(lock.acquireAsync().orTimeout(micros, TimeUnit.MICROSECONDS))
                    .failsWithin(SOON);
        }
        settle(client);
        awaitChildren(other, "/a", 0);
        awaitChildren(other, "/s/locks", 0);
        awaitChildren(other, "/s/leases", 1);
        lease.close();
        assertThat(lock.tryAcquire(Duration.ZERO)).isPresent();
    }

    @Test
    void aWaiterLearnsAtOnceThatItsZnodeWasDeleted() throws Exception {
        new Lock(other, "/a").acquire();
        CompletableFuture<Lock.Held> waiter = new Lock(client, "/a").acquireAsync();
        settle(client);
        soon(other.delete(soon(client.getEphemerals("/")).get(0), Client.ANY_VERSION));
        assertThatThrownBy(() -> soon(waiter)).hasCauseInstanceOf(DidNotHappenException.class);
    }

    @Test
    void aReentrantLockBelongsToOneThreadUntilItsLastRelease() throws Exception {
        Lock plain = new Lock(client, "/a");
        Lock.Held outer = plain.reentrant().acquire();
        Lock.Held inner = plain.reentrant().tryAcquire(Duration.ZERO).orElseThrow();
        assertThat(inner.token()).isEqualTo(outer.token());
        assertThat(plain.tryAcquire(Duration.ZERO)).isEmpty();
        Participant.start(section ->
                        assertThat(plain.reentrant().tryAcquire(Duration.ZERO)).isEmpty())
                .finish();
        CompletableFuture<Lock.Held> async = plain.reentrant().acquireAsync();
        outer.close();
        outer.close();
        settle(client);
        assertThat(outer.isHeld()).isFalse();
        assertThat(inner.isHeld()).isTrue();
        assertThat(async).isNotDone();
        inner.close();
        assertThat(soon(async).token()).isGreaterThan(inner.token());
    }

    @Test
    void aLostReentrantLockCannotBeEnteredAgainUntilItIsClosed() throws Exception {
        Lock lock = new Lock(client, "/a").reentrant();
        Lock.Held outer = lock.acquire();
        Lock.Held inner = lock.acquire();
        expire();
        soon(outer.lost());
        soon(inner.lost());
        assertThatThrownBy(lock::acquire).isInstanceOf(DidNotHappenException.class);
        inner.close();
        outer.close();
        assertThat(lock.acquire().token()).isGreaterThan(outer.token());
    }

    @Test
    void aMultiLockHasATokenForEachLock() throws Exception {
        Lock a = new Lock(client, "/a");
        Lock b = new Lock(client, "/b");
        Lock.Held earlierA = a.acquire();
        CompletableFuture<Lock.Held> both = Lock.allOf(List.of(a, b)).acquireAsync();
        CompletableFuture<Lock.Held> laterA = a.acquireAsync();
        Lock.Held earlierB = b.acquire();
        earlierA.close();
        earlierB.close();
        List<Long> tokens = soon(both).tokens();
        soon(both).close();
        assertThat(tokens.get(0))
                .isStrictlyBetween(earlierA.token(), soon(laterA).token());
        assertThat(tokens.get(1)).isGreaterThan(earlierB.token());
    }

    @Test
    void aMultiLockFailsOrIsLostWithAnyOfItsLocks() throws Exception {
        Lock both = Lock.allOf(List.of(new Lock(client, "/a"), new Lock(client, "/b")));
        Lock.Held blocker = new Lock(other, "/b").acquire();
        CompletableFuture<Lock.Held> waiter = both.acquireAsync();
        awaitChildren(other, "/b", 2);
        deleteZnodeUnder("/a");
        assertThatThrownBy(() -> soon(waiter)).hasCauseInstanceOf(DidNotHappenException.class);
        awaitChildren(other, "/b", 1);
        blocker.close();

        Lock.Held held = both.acquire();
        deleteZnodeUnder("/b");
        soon(held.lost());
        assertThat(held.isHeld()).isFalse();
        assertThat(soon(client.getEphemerals("/"))).as("the other lock is kept").hasSize(1);
        held.close();

        held = both.acquire();
        expire();
        soon(held.lost());
    }

    @Test
    void invalidArgumentsAreRejectedAndHoldNothing() throws Exception {
        Lock lock = new Lock(client, "/a");
        assertThatIllegalArgumentException().isThrownBy(() -> new Semaphore(client, "/s", 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new Semaphore(client, "/s", 2).leases(3));
        assertThatIllegalArgumentException().isThrownBy(() -> new Semaphore(client, "/s", 2).leases(0));
        assertThatIllegalArgumentException().isThrownBy(() -> Lock.allOf(List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> Lock.allOf(List.of(lock, lock)));
        assertThatIllegalArgumentException().isThrownBy(Lock.allOf(List.of(lock, new Lock(client, "b")))::acquire);
        awaitChildren(other, "/a", 0);
        assertThatIllegalArgumentException().isThrownBy(new Lock(client, "")::acquire);
        settle(client);
        assertThat(soon(client.getEphemerals("/"))).isEmpty();
    }

    private void deleteZnodeUnder(String parent) throws Exception {
        soon(other.delete(soon(client.getEphemerals(parent)).get(0), Client.ANY_VERSION));
    }

    private void expire() {
        server.expire(client.session().orElseThrow().id());
    }
}
