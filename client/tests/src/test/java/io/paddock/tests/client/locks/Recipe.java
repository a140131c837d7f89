package io.paddock.tests.client.locks;

import io.paddock.client.Client;
import io.paddock.client.recipes.LeaderElection;
import io.paddock.client.recipes.LeaderSelector;
import io.paddock.client.recipes.Lock;
import io.paddock.client.recipes.ReadWriteLock;
import io.paddock.client.recipes.Semaphore;
import io.paddock.tests.client.locks.Participant.Turn;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderSelectorListenerAdapter;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMultiLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;

/** Each recipe in Paddock's and in Curator's form. A turn of a recipe conflicts with a turn of its {@link #rival}. */
enum Recipe {
    LOCK,
    REENTRANT_LOCK,
    MULTI_LOCK,
    READ_LOCK,
    WRITE_LOCK,
    /** Each turn takes 2 of 3 leases. */
    SEMAPHORE,
    SEMAPHORE_MUTEX,
    LEADER_ELECTION,
    LEADER_SELECTOR;

    Recipe rival() {
        return switch (this) {
            case READ_LOCK -> WRITE_LOCK;
            case WRITE_LOCK -> READ_LOCK;
            default -> this;
        };
    }

    /** Waits until this many participants are queued behind the holder. */
    void awaitWaiters(Client client, String path, int waiters) {
        switch (this) {
            case MULTI_LOCK -> Participant.awaitChildren(client, path + "/b", waiters + 1);
            case SEMAPHORE, SEMAPHORE_MUTEX -> {
                Participant.awaitChildren(client, path + "/locks", waiters);
                int leases = this == SEMAPHORE ? 2 : 1;
                Participant.awaitChildren(client, path + "/leases", waiters == 0 ? leases : 2 * leases);
            }
            default -> Participant.awaitChildren(client, path, waiters + 1);
        }
    }

    Turn paddock(Client client, String path, String name) {
        return switch (this) {
            case LOCK -> turn(new Lock(client, path));
            case REENTRANT_LOCK -> twice(turn(new Lock(client, path).reentrant()));
            case MULTI_LOCK -> turn(Lock.allOf(List.of(new Lock(client, path + "/b"), new Lock(client, path + "/a"))));
            case READ_LOCK -> turn(new ReadWriteLock(client, path).read());
            case WRITE_LOCK -> turn(new ReadWriteLock(client, path).write());
            case SEMAPHORE -> turn(new Semaphore(client, path, 3).leases(2));
            case SEMAPHORE_MUTEX -> turn(new Semaphore(client, path, 1).leases(1));
            case LEADER_ELECTION ->
                section -> {
                    Elected elected = new Elected();
                    LeaderElection election = LeaderElection.stand(client, path, name, elected);
                    try (election) {
                        elected.future.join();
                        section.run();
                    }
                };
            case LEADER_SELECTOR ->
                section -> {
                    CompletableFuture<LeaderSelector> self = new CompletableFuture<>();
                    CompletableFuture<Void> led = new CompletableFuture<>();
                    self.complete(LeaderSelector.stand(client, path, name, token -> {
                        section.run();
                        self.join().close();
                        led.complete(null);
                    }));
                    led.join();
                    self.join().close();
                };
        };
    }

    Turn curator(CuratorFramework client, String path, String name) {
        return switch (this) {
            case LOCK -> turn(new InterProcessMutex(client, path));
            case REENTRANT_LOCK -> twice(turn(new InterProcessMutex(client, path)));
            case MULTI_LOCK -> turn(new InterProcessMultiLock(client, List.of(path + "/b", path + "/a")));
            case READ_LOCK -> turn(new InterProcessReadWriteLock(client, path).readLock());
            case WRITE_LOCK -> turn(new InterProcessReadWriteLock(client, path).writeLock());
            case SEMAPHORE ->
                section -> {
                    InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(client, path, 3);
                    List<Lease> leases = List.copyOf(semaphore.acquire(2));
                    section.run();
                    semaphore.returnAll(leases);
                };
            case SEMAPHORE_MUTEX -> turn(new InterProcessSemaphoreMutex(client, path));
            case LEADER_ELECTION ->
                section -> {
                    try (LeaderLatch latch = new LeaderLatch(client, path, name)) {
                        latch.start();
                        latch.await();
                        section.run();
                    }
                };
            case LEADER_SELECTOR -> section -> curatorSelector(client, path, name, section);
        };
    }

    private static void curatorSelector(CuratorFramework client, String path, String name, Runnable section) {
        CompletableFuture<Void> led = new CompletableFuture<>();
        try (var selector = new org.apache.curator.framework.recipes.leader.LeaderSelector(
                client, path, new LeaderSelectorListenerAdapter() {
                    @Override
                    public void takeLeadership(CuratorFramework unused) {
                        section.run();
                        led.complete(null);
                    }
                })) {
            selector.setId(name);
            selector.autoRequeue();
            selector.start();
            led.join();
        }
    }

    private static Turn turn(Lock lock) {
        return section -> {
            Lock.Held held = lock.acquire();
            try (held) {
                section.run();
            }
        };
    }

    private static Turn turn(InterProcessLock lock) {
        return section -> {
            lock.acquire();
            section.run();
            lock.release();
        };
    }

    /** Enters and leaves a second time before the critical section, which must not release the lock. */
    private static Turn twice(Turn turn) {
        return section -> turn.take(() -> {
            try {
                turn.take(() -> {});
            } catch (Exception e) {
                throw new AssertionError(e);
            }
            section.run();
        });
    }

    private static final class Elected implements LeaderElection.Listener {

        final CompletableFuture<Long> future = new CompletableFuture<>();

        @Override
        public void onElected(long token) {
            future.complete(token);
        }

        @Override
        public void onDeposed() {}
    }
}
