package io.paddock.client.recipes.claims;

import io.paddock.client.Client;
import io.paddock.client.NodeData;
import io.paddock.client.compound.Retry;
import io.paddock.client.recipes.support.RecipeFuture;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One acquisition of a lock, from the request to the release.
 *
 * <p>A claim waits until it is granted or fails. A claim that fails while it waits deletes its znodes. A granted claim that fails is
 * lost, and keeps its remaining znodes until its holder leaves: the holder may still be using what they protect.
 *
 * <p>Thread-safe. The client is the view from {@code Znodes.steps}, so the futures are not for the application.
 */
public abstract class Claim {

    private static final Logger LOG = LoggerFactory.getLogger(Claim.class);

    final Client client;

    private final CompletableFuture<Void> granted;
    private final CompletableFuture<Throwable> lost;

    /** The latest attempt to delete the znodes; null until {@link #leave} is called. */
    private final AtomicReference<CompletableFuture<Void>> leaving = new AtomicReference<>();

    /**
     * How a caller asks for a lock.
     *
     * @param owner the thread that will hold the lock, or null for an asynchronous acquisition
     * @param waits is asked whenever another claim is in the way; if it returns false, the claim is cancelled
     * @param data of the claim's znodes; null for none
     */
    @SuppressWarnings("ArrayRecordComponent")
    public // Requests are never compared.
    record Request(Thread owner, BooleanSupplier waits, byte[] data) {

        public Request withDefaultData(byte[] fallback) {
            return data == null ? new Request(owner, waits, fallback) : this;
        }

        byte[] bytes() {
            return data == null ? new byte[0] : data;
        }
    }

    /** One lock. */
    public interface Source {
        Claim start(Request request);

        /** Reads the znodes of the granted claims. */
        CompletableFuture<List<NodeData>> holders();
    }

    Claim(Client client) {
        this.client = client;
        this.granted = new RecipeFuture<>(client);
        this.lost = new RecipeFuture<>(client);
    }

    /** The fencing tokens, one for each lock. Only for a granted claim. */
    public abstract List<Long> tokens();

    public final Client client() {
        return client;
    }

    /** True if the client is connected in the session that owns the znodes. Only for a granted claim. */
    abstract boolean isInSession();

    /** Deletes the znodes, including those whose creation is in flight. Is called again only if it has failed. */
    abstract CompletableFuture<Void> release();

    /** Completes when the claim is granted. Fails if the claim fails before, and is cancelled if it is left before. */
    public final CompletableFuture<Void> granted() {
        return granted;
    }

    /** Completes with the reason if the claim fails after it was granted and before it is left. */
    public final CompletableFuture<Throwable> lost() {
        return lost;
    }

    final boolean wasGranted() {
        return granted.isDone() && !granted.isCompletedExceptionally();
    }

    final boolean isLeft() {
        return leaving.get() != null;
    }

    /** Does not depend on callbacks, which may be late. */
    public final boolean isHeld() {
        return wasGranted() && !isLeft() && !lost.isDone() && isInSession();
    }

    /** Like {@link #isHeld}, but throws if the claim can never be held again. */
    public final boolean checkHeld() {
        if (lost.isDone() || client.isEnded()) {
            throw RecipeFuture.lostGrant();
        }
        return isHeld();
    }

    /** Whether the claim's thread held the lock already. */
    public boolean isReentry() {
        return false;
    }

    /** Stops waiting or holding. The future completes when the znodes are gone. */
    public final CompletableFuture<Void> leave() {
        CompletableFuture<Void> attempt = new RecipeFuture<>(client);
        CompletableFuture<Void> current =
                leaving.updateAndGet(last -> last == null || last.isCompletedExceptionally() ? attempt : last);
        if (current == attempt) {
            granted.cancel(false);
            release().thenAccept(attempt::complete).exceptionally(failure -> {
                attempt.completeExceptionally(Retry.cause(failure));
                return null;
            });
        }
        return current.copy();
    }

    /** {@link #leave} for a caller that does not wait for the result. */
    public final void leaveInBackground() {
        leave().exceptionally(failure -> {
            LOG.warn(
                    "Cannot delete this client's znode; it remains until the session ends: {}.",
                    Retry.cause(failure).getMessage());
            return null;
        });
    }

    final void grant() {
        granted.complete(null);
    }

    final void fail(Throwable failure) {
        if (isLeft()) {
            return;
        }
        if (granted.completeExceptionally(Retry.cause(failure))) {
            leaveInBackground();
        } else if (wasGranted()) {
            lost.complete(Retry.cause(failure));
        }
    }

    /** Runs the next step with the result. The claim fails if the future fails or the step throws. */
    public final <T> void then(CompletableFuture<T> future, Consumer<T> step) {
        future.thenAccept(step).exceptionally(failure -> {
            fail(failure);
            return null;
        });
    }

    /** Makes this claim fail when one of its parts fails or is lost. */
    final void dependOn(Claim part) {
        then(part.granted(), done -> {});
        then(part.lost(), this::fail);
    }

    /** Leaves the claims in their order, without waiting for one before leaving the next. */
    static CompletableFuture<Void> leaveAll(List<? extends Claim> claims) {
        return CompletableFuture.allOf(claims.stream().map(Claim::leave).toArray(CompletableFuture<?>[]::new));
    }
}
