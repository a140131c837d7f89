package io.paddock.client.recipes.claims;

import io.paddock.client.Client;
import io.paddock.client.compound.RequestWindow;
import io.paddock.client.compound.Retry;
import io.paddock.client.recipes.support.Znodes;
import io.paddock.common.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Distinguishes an application's sequential znodes below a lock from the contenders of an unknown library. A child is
 * data only if it is known to be persistent. An unreadable child may hold the lock, so it counts as a contender.
 *
 * <p>Thread-safe.
 */
final class DataChildren {

    private static final int REQUESTS_IN_FLIGHT_MAX = 64;

    private final Client client;
    private final String parent;
    private final RequestWindow window;
    private final Set<String> contenders = ConcurrentHashMap.newKeySet();

    private DataChildren(Client client, String parent) {
        this.client = client;
        this.parent = parent;
        this.window = new RequestWindow(client);
    }

    /**
     * Returns the names without those of data znodes. Sends no request if all names have a known form.
     *
     * @param names sequential children, in the order of their numbers
     */
    static CompletableFuture<List<String>> exclude(Client client, String parent, List<String> names) {
        return new DataChildren(client, parent).filter(names);
    }

    private CompletableFuture<List<String>> filter(List<String> names) {
        return CompletableFuture.allOf(names.stream().map(this::examine).toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> names.stream().filter(contenders::contains).toList());
    }

    /** Adds the child to {@link #contenders} if it is a contender. */
    private CompletableFuture<Void> examine(String name) {
        if (Place.Kind.isKnown(name)) {
            contenders.add(name);
            return CompletableFuture.completedFuture(null);
        }
        return window.send(RequestWindow.BYTES / REQUESTS_IN_FLIGHT_MAX, () -> client.exists(Znodes.join(parent, name)))
                .handle((stat, failure) -> {
                    if (failure != null && !Retry.is(failure, ErrorCode.NO_AUTH)) {
                        throw new CompletionException(Retry.cause(failure));
                    }
                    if (failure != null || (stat.isPresent() && stat.get().ephemeralOwner() != 0)) {
                        contenders.add(name);
                    }
                    return null;
                });
    }
}
