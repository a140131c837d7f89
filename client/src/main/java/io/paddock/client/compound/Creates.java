package io.paddock.client.compound;

import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Creates a znode with its missing parents, or exactly once in spite of lost responses. */
public final class Creates {

    private final Client client;
    private final NewNode request;
    private final Steps<Created> result;

    /** Null if missing parents are not to be created. */
    private final CreateMode parentMode;

    /** The prefix of the name by which a protected znode is found again; null for other znodes. */
    private final String mark;

    private Creates(Client client, NewNode node) {
        this.client = client;
        this.result = new Steps<>(client);
        this.parentMode = node.parentMode().orElse(null);
        this.mark = node.isProtected() ? "_c_" + UUID.randomUUID() + "-" : null; // As in Curator.
        int nameAt = node.path().lastIndexOf('/') + 1;
        this.request = node.plain()
                .at(
                        mark == null
                                ? node.path()
                                : node.path().substring(0, nameAt)
                                        + mark
                                        + node.path().substring(nameAt));
    }

    /** Implements the options of the znode with plain creates. */
    public static CompletableFuture<Created> create(Client client, NewNode node) {
        Creates creates = new Creates(client, node);
        creates.attempt();
        return creates.result;
    }

    /** Like {@link #create}, but succeeds if the znode exists. That makes it safe to repeat after a lost response. */
    public static CompletableFuture<Void> ensure(Client client, NewNode node) {
        Steps<Void> result = new Steps<>(client);
        result.after(Retry.write(client, () -> create(client, node)), created -> result.complete(null), failure -> {
            if (Retry.is(failure, ErrorCode.NODE_EXISTS)) {
                result.complete(null);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /** Creates the missing ancestors of a path. A missing chroot is created as a persistent znode; its own parent is out of reach. */
    public static CompletableFuture<Void> parents(Client client, String path, CreateMode mode) {
        String parent = Paths.parent(path);
        if (parent.equals("/")) {
            return ensure(client, NewNode.persistent(parent));
        }
        NewNode node = NewNode.of(parent, mode);
        return ensure(client, mode == CreateMode.CONTAINER ? node.withContainerParents() : node.withParents());
    }

    private void attempt() {
        result.after(client.create(request), result::complete, failure -> {
            boolean isRoot = request.path().equals("/") && !request.mode().isSequential();
            if (mark != null && Retry.isLoss(failure)) {
                search(failure);
            } else if (parentMode != null && !isRoot && Retry.is(failure, ErrorCode.NO_NODE)) {
                result.after(parents(client, request.path(), parentMode), created -> attempt());
            } else {
                result.completeExceptionally(failure);
            }
        });
    }

    /** An ephemeral znode that its owner does not know would block others, so the search for it lasts as long as the session. */
    private void search(Throwable lost) {
        boolean ephemeral = request.mode().isEphemeral();
        result.after(
                ephemeral
                        ? Retry.inSession(client, Retry.sessionId(client), this::find)
                        : Retry.read(client, this::find),
                found -> found.ifPresentOrElse(result::complete, this::attempt),
                failure -> result.completeExceptionally(
                        ephemeral && Retry.is(failure, ErrorCode.SESSION_EXPIRED)
                                ? failure
                                : Retry.unsettled(lost, failure)));
    }

    /** After the sync, a create of an earlier connection is visible or will never happen. */
    private CompletableFuture<Optional<Created>> find() {
        String parent = Paths.parent(request.path());
        return client.sync(parent)
                .thenCompose(synced -> client.getChildren(parent))
                .thenCompose(children -> children.names().stream()
                        .filter(name -> name.startsWith(mark))
                        .findAny()
                        .map(name -> read(Paths.join(parent, name)))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())))
                .exceptionallyCompose(failure -> Retry.is(failure, ErrorCode.NO_NODE)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Optional<Created>> read(String path) {
        return client.exists(path).thenApply(found -> found.map(stat -> new Created(path, stat)));
    }
}
