package io.paddock.client.cli.subtree;

import io.paddock.client.Client;
import io.paddock.client.SessionListener;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Cancels a write if the connection has broken since the reads that justify the write. The client would otherwise send it after the
 * reconnect, when those reads are out of date. Owned by the command's thread.
 */
final class ReconnectGuard implements AutoCloseable {

    private final Client client;
    private final SessionListener listener;

    /** Completed by the client's callback thread. */
    private volatile CompletableFuture<Void> disconnected = new CompletableFuture<>();

    ReconnectGuard(Client client) {
        this.client = client;
        this.listener = state -> {
            if (!state.isConnected()) {
                disconnected.complete(null);
            }
        };
        client.addListener(listener);
    }

    /** Call this before the reads, when all earlier writes have their responses. */
    void reset() {
        disconnected = new CompletableFuture<>();
    }

    /** Any thread may call this. */
    @SuppressWarnings("FutureReturnValueIgnored") // Cancelling cannot fail.
    <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> write) {
        CompletableFuture<Void> broken = disconnected;
        CompletableFuture<T> response = broken.isDone() ? new CompletableFuture<>() : write.get();
        broken.thenRun(() -> response.cancel(false));
        return response;
    }

    /** Cancels the unanswered writes, so that none stays in the client's queue after Ctrl-C. */
    @Override
    public void close() {
        client.removeListener(listener);
        disconnected.complete(null);
    }
}
