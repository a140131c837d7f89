package io.paddock.client.recipes.claims;

import io.paddock.client.Client;
import io.paddock.client.NodeData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * One acquisition of several locks, which are acquired one after the other. They are acquired in the order in which the caller has listed
 * them, as in Curator's {@code InterProcessMultiLock}. Sorting the locks could cause a deadlock with a Curator client that uses the same
 * list.
 *
 * <p>Thread-safe.
 */
public final class MultiClaim extends Claim {

    private final List<Source> locks;
    private final Request request;

    /**
     * The claims on the individual locks. Elements are added under this object's monitor, and never after {@link #leave} has been called.
     */
    private final List<Claim> parts = new CopyOnWriteArrayList<>();

    private MultiClaim(Client client, List<Source> locks, Request request) {
        super(client);
        this.locks = locks;
        this.request = request;
    }

    public static Source source(Client client, List<Source> locks) {
        return new Source() {
            @Override
            public Claim start(Request request) {
                return MultiClaim.start(client, locks, request);
            }

            @Override
            public CompletableFuture<List<NodeData>> holders() {
                return Contenders.concat(locks.stream().map(Source::holders).toList());
            }
        };
    }

    private static Claim start(Client client, List<Source> locks, Request request) {
        MultiClaim claim = new MultiClaim(client, locks, request);
        try {
            claim.acquireRest();
        } catch (RuntimeException invalidPath) {
            claim.leaveInBackground();
            throw invalidPath;
        }
        return claim;
    }

    private void acquireRest() {
        while (parts.size() < locks.size()) {
            Claim part;
            synchronized (this) {
                if (isLeft()) {
                    return;
                }
                part = locks.get(parts.size()).start(request);
                parts.add(part);
            }
            dependOn(part);
            if (!part.wasGranted()) {
                then(part.granted(), done -> acquireRest());
                return;
            }
        }
        grant();
    }

    @Override
    public List<Long> tokens() {
        return parts.stream().flatMap(part -> part.tokens().stream()).toList();
    }

    @Override
    boolean isInSession() {
        return parts.stream().allMatch(Claim::isInSession);
    }

    @Override
    CompletableFuture<Void> release() {
        List<Claim> reversed;
        synchronized (this) {
            reversed = new ArrayList<>(parts);
        }
        Collections.reverse(reversed);
        return leaveAll(reversed);
    }
}
