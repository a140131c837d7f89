package io.paddock.client.recipes.claims;

import io.paddock.client.Client;
import io.paddock.client.compound.RequestWindow;
import io.paddock.client.compound.Retry;
import io.paddock.client.recipes.support.Sequence;
import io.paddock.client.recipes.support.Znodes;
import io.paddock.common.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Tells an application's sequential znodes below a lock from the contenders of an unknown library. A contender is ephemeral, and it is readable,
 * because the next waiter has to watch it.
 *
 * <p>If the oldest child with a prefix is data, no child with that prefix can hold the lock: its library would wait for the oldest one. So a long
 * list of entries costs one request.
 *
 * <p>Thread-safe.
 */
final class DataChildren {

    private static final int REQUESTS_IN_FLIGHT_MAX = 64;
    private static final Pattern PROTECTION = Pattern.compile("^_c_[-0-9a-f]{36}-");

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
        Map<String, List<String>> byPrefix = new HashMap<>();
        for (String name : names) {
            if (Place.Kind.isKnown(name)) {
                contenders.add(name);
            } else {
                String prefix = PROTECTION
                        .matcher(name.substring(0, name.length() - Sequence.DIGITS))
                        .replaceFirst("_c_");
                byPrefix.computeIfAbsent(prefix, absent -> new ArrayList<>()).add(name);
            }
        }
        return CompletableFuture.allOf(
                        byPrefix.values().stream().map(this::examineAll).toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> names.stream().filter(contenders::contains).toList());
    }

    private CompletableFuture<Void> examineAll(List<String> samePrefix) {
        return examine(samePrefix.get(0))
                .thenCompose(isData -> isData
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.allOf(
                                samePrefix.stream().skip(1).map(this::examine).toArray(CompletableFuture<?>[]::new)));
    }

    /** Notes a contender, and returns true for data. A deleted child is neither. */
    private CompletableFuture<Boolean> examine(String name) {
        return window.send(RequestWindow.BYTES / REQUESTS_IN_FLIGHT_MAX, () -> client.exists(Znodes.join(parent, name)))
                .handle((stat, failure) -> {
                    if (failure != null) {
                        if (Retry.is(failure, ErrorCode.NO_AUTH)) {
                            return true;
                        }
                        throw new CompletionException(Retry.cause(failure));
                    }
                    if (stat.isPresent() && stat.get().ephemeralOwner() != 0) {
                        contenders.add(name);
                        return false;
                    }
                    return stat.isPresent();
                });
    }
}
