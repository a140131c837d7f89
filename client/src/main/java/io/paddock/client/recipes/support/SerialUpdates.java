package io.paddock.client.recipes.support;

import io.paddock.client.Client;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.compound.Retry;
import io.paddock.client.support.RecipeSupport;
import io.paddock.common.ErrorCode;
import io.paddock.common.Stat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs the updates of one znode one at a time. Concurrent updates would conflict with each other: n updates would need about n * n / 2
 * attempts.
 *
 * <p>Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The stages propagate success and failure.
public final class SerialUpdates {

    private record Update(Supplier<CompletableFuture<Stat>> start, CompletableFuture<Stat> result) {}

    private final Client client;

    /** The updates that have not started yet. This field and the field below are guarded by this. */
    private final Deque<Update> waiting = new ArrayDeque<>();

    private boolean running;

    public SerialUpdates(Client client) {
        this.client = client;
    }

    public CompletableFuture<Stat> add(Supplier<CompletableFuture<Stat>> start) {
        Update update = new Update(start, new RecipeFuture<>(client));
        boolean first;
        synchronized (this) {
            if (waiting.size() >= RecipeSupport.of(client).countResults(0)) {
                return RecipeFuture.rejected();
            }
            waiting.add(update);
            first = !running;
            running = true;
        }
        if (first) {
            run();
        }
        return update.result();
    }

    /**
     * Runs the waiting updates. It loops instead of recursing, because all updates of a closed client fail immediately, which could
     * overflow the stack.
     */
    private void run() {
        for (Update update = next(); update != null; update = next()) {
            CompletableFuture<Stat> result = update.result();
            CompletableFuture<?> ended = CompletableFuture.completedFuture(update)
                    .thenCompose(current -> current.start().get())
                    .handle((stat, failure) ->
                            failure == null ? result.complete(stat) : fail(result, Retry.cause(failure)));
            if (!ended.isDone()) {
                ended.thenRun(this::run);
                return;
            }
        }
    }

    /**
     * Fails an update. If the client could not connect, all waiting updates fail too. Otherwise each of them would wait for its own
     * connection timeout.
     */
    private boolean fail(CompletableFuture<Stat> result, Throwable failure) {
        List<Update> others = new ArrayList<>();
        if (failure instanceof DidNotHappenException e && e.is(ErrorCode.CONNECTION_LOSS)) {
            synchronized (this) {
                others.addAll(waiting);
                waiting.clear();
            }
        }
        boolean failed = result.completeExceptionally(failure);
        others.forEach(other -> other.result().completeExceptionally(failure));
        return failed;
    }

    private synchronized Update next() {
        running = !waiting.isEmpty();
        return waiting.poll();
    }
}
