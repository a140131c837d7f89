package io.paddock.client.recipes;

import io.paddock.client.Client;
import io.paddock.client.SessionState;
import io.paddock.client.compound.ClientFuture;
import io.paddock.client.compound.RecipeSupport;
import io.paddock.client.compound.Retry;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A future that a recipe completes in callbacks of its client, and that refuses to be waited for there.
 *
 * <p>The application never gets a future that the {@linkplain RecipeSupport#steps recipes' steps} complete, because a stage that blocks would stop
 * all recipes. It gets a copy from {@link #forCaller} or {@link #forOwner}.
 */
final class RecipeFuture<T> extends ClientFuture<T> {

    private static final long RESPONSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    RecipeFuture(Client client) {
        super(client);
    }

    static <T> CompletableFuture<T> completed(Client client, T value) {
        CompletableFuture<T> future = new RecipeFuture<>(client);
        future.complete(value);
        return future;
    }

    /** Returns a copy that completes in the application's callback queue. Cancelling the copy does not affect the operation. */
    @SuppressWarnings("FutureReturnValueIgnored") // The stage passes both outcomes on.
    static <T> RecipeFuture<T> forCaller(Client client, CompletableFuture<T> operation) {
        RecipeFuture<T> copy = new RecipeFuture<>(client);
        if (operation.isDone()) {
            operation.whenComplete(copy::end);
        } else {
            operation.whenComplete(
                    (result, failure) -> RecipeSupport.of(client).callBack(() -> copy.end(result, failure)));
        }
        return copy;
    }

    /**
     * Like {@link #forCaller}, for an operation that must not outlast the caller's interest. If the caller cancels or completes the copy, or is
     * interrupted while it waits, the operation is cancelled. A result that the caller has missed by then goes to {@code giveBack}.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The stage handles both outcomes.
    static <T> CompletableFuture<T> forOwner(Client client, CompletableFuture<T> operation, Consumer<T> giveBack) {
        RecipeFuture<T> copy = forCaller(client, operation);
        copy.cancelOnInterrupt();
        copy.whenComplete((result, failure) -> {
            operation.cancel(false);
            if (!operation.isCompletedExceptionally()
                    && (failure != null || !Objects.equals(result, operation.join()))) {
                giveBack.accept(operation.join());
            }
        });
        return copy;
    }

    private void end(T result, Throwable failure) {
        if (failure == null) {
            complete(result);
        } else {
            completeExceptionally(Retry.cause(failure));
        }
    }

    /**
     * Waits for an attempt with a time limit. The limit is for waiting on other clients. So with a short limit, a connected client still waits up to
     * 2 s for the responses that show whether it has to wait.
     *
     * @param blocked completes when the attempt starts to wait for another client
     * @return whether the attempt has succeeded or failed
     */
    static boolean awaitAttempt(
            Client client, CompletableFuture<?> attempt, CompletableFuture<?> blocked, Duration limit)
            throws InterruptedException {
        long limitNanos = Math.max(0, nanos(limit));
        long deadlineNanos = System.nanoTime() + limitNanos;
        try {
            if (limitNanos < RESPONSE_NANOS_MAX && client.state() == SessionState.CONNECTED) {
                CompletableFuture.anyOf(attempt, blocked).get(RESPONSE_NANOS_MAX, TimeUnit.NANOSECONDS);
            }
            attempt.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | CancellationException e) {
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Waits for the end of a close(), except in a callback and when the thread is interrupted. */
    static void awaitClose(Client client, CompletableFuture<Void> closed) {
        if (client.isCallbackThread()) {
            return;
        }
        try {
            client.blocking().await(closed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** In ns; what is too long to be counted is as good as for ever. */
    static long nanos(Duration limit) {
        try {
            return Math.min(limit.toNanos(), Long.MAX_VALUE / 2);
        } catch (ArithmeticException e) {
            return limit.isNegative() ? 0 : Long.MAX_VALUE / 2;
        }
    }
}
