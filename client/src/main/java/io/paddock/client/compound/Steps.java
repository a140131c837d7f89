package io.paddock.client.compound;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The future of an operation that consists of several asynchronous steps, which run one after the other. It fails with the original
 * exception, whereas a chain of {@link CompletableFuture} stages would wrap the exception. Cancelling it cancels the current step and
 * prevents further steps.
 */
public final class Steps<T> extends ClientFuture<T> {

    /** The latest step; null before the first step. */
    private volatile CompletableFuture<?> current;

    public Steps(Requests client) {
        super(client);
    }

    /** Continues with the result of a step. If the step fails, the operation fails. */
    public <U> void after(CompletableFuture<U> step, Consumer<U> onResult) {
        after(step, onResult, this::completeExceptionally);
    }

    /** Continues with the result or the failure of a step. If the continuation throws, the operation fails. */
    @SuppressWarnings("FutureReturnValueIgnored") // The stage catches everything.
    public <U> void after(CompletableFuture<U> step, Consumer<U> onResult, Consumer<Throwable> onFailure) {
        current = step;
        if (isDone()) {
            step.cancel(false);
        }
        step.whenComplete((result, failure) -> {
            if (isDone()) {
                return;
            }
            try {
                if (failure == null) {
                    onResult.accept(result);
                } else {
                    onFailure.accept(Retry.cause(failure));
                }
            } catch (Throwable e) {
                completeExceptionally(e);
            }
        });
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        boolean cancelled = super.cancel(mayInterrupt);
        CompletableFuture<?> step = current;
        if (cancelled && step != null) {
            step.cancel(false);
        }
        return cancelled;
    }
}
