package io.paddock.client.compound;

import io.paddock.client.Client;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that is completed in a callback of its client. Waiting for it in such a callback throws instead of deadlocking. */
public class ClientFuture<T> extends CompletableFuture<T> {

    private final Client client;

    public ClientFuture(Client client) {
        this.client = client;
    }

    /** Throws {@link IllegalStateException} in a callback of the client. A blocking method calls this before it sends anything. */
    public static void requireOutside(Client client) {
        if (client.isCallbackThread()) {
            throw new IllegalStateException(
                    "A callback must not wait for its own client; that would deadlock. Chain a stage such"
                            + " as thenCompose, or hand the work to another thread.");
        }
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new ClientFuture<>(client);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        requireDone();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        requireDone();
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        requireDone();
        return super.join();
    }

    private void requireDone() {
        if (!isDone()) {
            requireOutside(client);
        }
    }
}
