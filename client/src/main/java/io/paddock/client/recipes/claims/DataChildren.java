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
 * Classifies the sequential children of a lock's znode. A child whose name has an unknown form is either application data or a contender,
 * which holds or waits for the lock through another client library. A child counts as data only if it is known to be persistent. An
 * unreadable child may hold the lock, so it counts as a contender.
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
     * Returns the names of the contenders, omitting the data znodes. Sends no request if all names have a form that a known lock library
     * uses.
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
