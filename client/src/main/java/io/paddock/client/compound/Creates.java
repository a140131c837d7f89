package io.paddock.client.compound;

import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a znode with its missing parents, or exactly once in spite of lost responses. If the caller abandons a protected create, nobody learns the
 * znode's name, so this class deletes the znode.
 */
public final class Creates {

    private static final Logger LOG = LoggerFactory.getLogger(Creates.class);

    private final Requests client;
    private final NewNode request;
    private final Steps<Created> result;

    /** Null if missing parents are not to be created. */
    private final CreateMode parentMode;

    /** The prefix of the name by which a protected znode is found again; null for other znodes. */
    private final String mark;

    /** The latest create request. Guarded by this, so that no create is sent after the search for an abandoned znode. */
    private CompletableFuture<Created> sent;

    /** What this class has ended the operation with: the znode or the failure. Any other end comes from the caller. */
    private volatile Object outcome;

    private Creates(Requests client, NewNode node) {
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
    public static CompletableFuture<Created> create(Requests client, NewNode node) {
        Creates creates = new Creates(client, node);
        creates.attempt();
        if (node.isProtected()) {
            creates.cleanUpIfAbandoned();
        }
        return creates.result;
    }

    /** Like {@link #create}, but succeeds if the znode exists. That makes it safe to repeat after a lost response. */
    public static CompletableFuture<Void> ensure(Requests client, NewNode node) {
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
    public static CompletableFuture<Void> parents(Requests client, String path, CreateMode mode) {
        String parent = Paths.parent(path);
        if (parent.equals("/")) {
            return ensure(client, NewNode.persistent(parent));
        }
        NewNode node = NewNode.of(parent, mode);
        return ensure(client, mode == CreateMode.CONTAINER ? node.withContainerParents() : node.withParents());
    }

    private void attempt() {
        CompletableFuture<Created> create;
        synchronized (this) {
            if (result.isDone()) {
                return;
            }
            create = client.create(request);
            sent = create;
        }
        result.after(create, this::succeed, failure -> {
            boolean isRoot = request.path().equals("/") && !request.mode().isSequential();
            if (mark != null && Retry.isLoss(failure)) {
                search(failure);
            } else if (parentMode != null && !isRoot && Retry.is(failure, ErrorCode.NO_NODE)) {
                result.after(parents(client, request.path(), parentMode), created -> attempt(), this::fail);
            } else {
                fail(mark != null && request.mode().isEphemeral() ? Retry.ofEphemeral(failure) : failure);
            }
        });
    }

    private void succeed(Created created) {
        outcome = created;
        result.complete(created);
    }

    private void fail(Throwable failure) {
        outcome = failure;
        result.completeExceptionally(failure);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The stages handle both outcomes.
    private void cleanUpIfAbandoned() {
        result.cancelOnInterrupt();
        result.whenComplete((created, failure) -> {
            Object own = outcome;
            if (own != null && own.equals(failure == null ? created : failure)) {
                return;
            }
            synchronized (this) {
                sent.cancel(false);
            }
            CompletableFuture<Void> deleted = request.mode().isEphemeral()
                    ? Retry.inSession(client, Retry.sessionId(client), this::findAndDelete)
                    : Retry.acrossSessions(client, this::findAndDelete);
            deleted.whenComplete((done, problem) -> {
                if (problem != null && Retry.isLasting(problem) && !Retry.is(problem, ErrorCode.NO_NODE)) {
                    LOG.warn(
                            "Cannot delete the znode of the abandoned create {}: {}.",
                            request.path(),
                            problem.getMessage());
                }
            });
        });
    }

    private CompletableFuture<Void> findAndDelete() {
        return find().thenCompose(found -> found.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : client.delete(found.get().path(), Requests.ANY_VERSION));
    }

    /** An ephemeral znode that its owner does not know would block others, so the search for it lasts as long as the session. */
    private void search(Throwable lost) {
        boolean ephemeral = request.mode().isEphemeral();
        result.after(
                ephemeral
                        ? Retry.inSession(client, Retry.sessionId(client), this::find)
                        : Retry.read(client, this::find),
                found -> found.ifPresentOrElse(this::succeed, this::attempt),
                failure -> fail(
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
