package io.paddock.client.recipes;

import io.paddock.client.Client;
import io.paddock.client.compound.ClientFuture;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A future that a recipe completes in callbacks of its client, and that refuses to be waited for there. */
final class RecipeFuture<T> extends ClientFuture<T> {

    RecipeFuture(Client client) {
        super(client);
    }

    static <T> CompletableFuture<T> completed(Client client, T value) {
        CompletableFuture<T> future = new RecipeFuture<>(client);
        future.complete(value);
        return future;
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
