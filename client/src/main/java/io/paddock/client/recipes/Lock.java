package io.paddock.client.recipes;

import io.paddock.client.Client;
import io.paddock.client.compound.Retry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A lock between processes. It is fair (first come, first served), and a client holds it at most as long as its session lives.
 *
 * <pre>{@code
 * Lock lock = new Lock(client, "/locks/ledger");
 * try (Lock.Held held = lock.acquire()) {
 *     ledger.append(entry, held.token());
 * }
 * }</pre>
 *
 * <p>A process can pause for longer than its session timeout. Another process then gets the lock while the first still believes that it
 * holds it. The protected resource should therefore reject a {@linkplain Held#token fencing token} lower than the highest it has seen.
 *
 * <p>Thread-safe. Each acquisition is separate, even in the same thread, unless the lock is {@link #reentrant}. {@link ReadWriteLock} and
 * {@link Semaphore} return locks that several clients can hold at once.
 */
public final class Lock {

    private final Client client;
    private final Claim.Source claims;
    private final Lock reentrant;

    /** Holders and waiters are the children of this path, which is created when needed. */
    public Lock(Client client, String path) {
        this(client, Place.source(client, path, Place.Kind.LOCK));
    }

    Lock(Client client, Claim.Source claims) {
        this.client = client;
        this.claims = claims;
        this.reentrant =
                claims instanceof ReentrantClaims ? this : new Lock(client, new ReentrantClaims(client, claims));
    }

    /**
     * A lock that consists of several locks of one client. It acquires them in the given order, and releases them if it cannot get
     * them all. All processes must use the same order, or they can deadlock.
     *
     * @throws IllegalArgumentException if the list is empty or contains a lock twice
     */
    public static Lock allOf(List<Lock> locks) {
        if (locks.isEmpty() || Set.copyOf(locks).size() < locks.size()) {
            throw new IllegalArgumentException("A multi-lock needs at least one lock, and each lock only once");
        }
        Client client = locks.get(0).client;
        List<Claim.Source> parts = locks.stream().map(lock -> lock.claims).toList();
        return new Lock(client, request -> MultiClaim.start(client, parts, request));
    }

    /**
     * The reentrant form of this lock; each call returns the same object. A thread that holds it can acquire it again, without a
     * request and with the same token. The lock is released when all of the thread's {@link Held}s are closed. Acquiring it again
     * after it was lost fails with {@link io.paddock.client.DidNotHappenException}.
     *
     * <p>{@link #acquireAsync} belongs to no thread, so it is never reentrant.
     */
    public Lock reentrant() {
        return reentrant;
    }

    /**
     * Completes when the lock is held. Fails with a {@link io.paddock.client.DidNotHappenException} if the session ends
     * before. Cancelling or completing the future, for example with a timeout, leaves the queue.
     */
    public CompletableFuture<Held> acquireAsync() {
        Claim claim = claims.start(Claim.Request.ASYNC);
        CompletableFuture<Held> held = new RecipeFuture<>(client);
        claim.granted().thenRun(() -> held.complete(new Held(claim))).exceptionally(failure -> {
            held.completeExceptionally(Retry.cause(failure));
            return null;
        });
        // The caller can cancel, fail or complete the future, even at the moment of the grant.
        claim.then(held.handle((result, failure) -> result != null && result.claim.equals(claim)), delivered -> {
            if (!delivered) {
                claim.leaveInBackground();
            }
        });
        return held;
    }

    /**
     * Waits until the lock is held. An interrupt leaves the queue.
     *
     * @throws IllegalStateException in a callback of the client, before any request is sent
     */
    public Held acquire() throws InterruptedException {
        return await(start(true));
    }

    /**
     * Like {@link #acquire}, but returns an empty result after this time. {@link Duration#ZERO} takes the lock only if it is free: the
     * call then waits for the server's responses, but not for another holder.
     */
    public Optional<Held> tryAcquire(Duration limit) throws InterruptedException {
        if (limit.isZero()) {
            return acquireIfFree();
        }
        Claim claim = start(true);
        try {
            claim.granted().get(RecipeFuture.nanos(limit), TimeUnit.NANOSECONDS);
            return Optional.of(new Held(claim));
        } catch (ExecutionException e) {
            return Optional.of(await(claim)); // Throws the cause, with this thread's stack trace.
        } catch (TimeoutException e) {
            claim.leaveInBackground();
            return Optional.empty();
        } catch (InterruptedException | RuntimeException | Error e) {
            claim.leaveInBackground();
            throw e;
        }
    }

    private Optional<Held> acquireIfFree() throws InterruptedException {
        Claim claim = start(false);
        try {
            return Optional.of(await(claim));
        } catch (CancellationException notFree) {
            // Otherwise the caller's next attempt could find this attempt's znode ahead of its own.
            client.blocking().await(claim.leave());
            return Optional.empty();
        }
    }

    private Claim start(boolean waits) {
        RecipeFuture.requireOutside(client);
        return claims.start(new Claim.Request(Thread.currentThread(), waits));
    }

    private Held await(Claim claim) throws InterruptedException {
        try {
            client.blocking().await(claim.granted());
            return new Held(claim);
        } catch (InterruptedException | RuntimeException | Error e) {
            claim.leaveInBackground();
            throw e;
        }
    }

    /** An acquired lock. Thread-safe: any thread can close it. */
    public static final class Held implements AutoCloseable {

        private final Claim claim;
        private final CompletableFuture<Void> lost;

        private Held(Claim claim) {
            this.claim = claim;
            this.lost = claim.lost().thenApply(reason -> null);
        }

        /**
         * The fencing token, which is greater than that of each earlier holder. For a {@linkplain #allOf multi-lock}, it is the token of
         * the first lock.
         */
        public long token() {
            return tokens().get(0);
        }

        /**
         * The fencing tokens of a {@linkplain #allOf multi-lock}'s locks, in their order. Give each resource the token of its own lock.
         * Any other lock has one token.
         */
        public List<Long> tokens() {
            return claim.tokens();
        }

        /**
         * True if the lock is neither released nor lost, and the client is connected in the session that acquired it. False while the
         * client is disconnected or has a read-only connection, because the session may have expired. Does not depend on callbacks,
         * which may be late.
         */
        public boolean isHeld() {
            return claim.isHeld();
        }

        /** Completes if the lock is lost: the session ended, or another client deleted the znode. A release does not complete it. */
        public CompletableFuture<Void> lost() {
            return lost;
        }

        /**
         * Releases the lock. Without a connection, the future completes after the client has reconnected or the session has ended. A
         * second release has no effect.
         */
        public CompletableFuture<Void> releaseAsync() {
            return claim.leave();
        }

        /** Calls {@link #releaseAsync} and waits for it, except in a callback and when interrupted. */
        @Override
        public void close() {
            RecipeFuture.awaitClose(claim.client, releaseAsync());
        }
    }
}
