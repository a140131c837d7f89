package io.paddock.client.compound;

import io.paddock.client.Created;
import io.paddock.client.NewNode;
import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a znode, optionally with its missing parents or as a protected znode.
 *
 * <p>As in Curator, the name of a protected znode starts with a unique prefix. After a lost response, the client searches for that prefix,
 * so the create takes effect exactly once. If the caller abandons a protected create by cancelling or completing its future, the caller
 * never learns the znode's name. This class therefore deletes the znode.
 */
public final class Creates {

    private static final Logger LOG = LoggerFactory.getLogger(Creates.class);

    private final Requests client;
    private final NewNode request;
    private final Steps<Created> result;

    /** The mode for missing parents; null if they are not to be created. */
    private final CreateMode parentMode;

    /** The unique name prefix by which a protected znode can be found after a lost response; null for other znodes. */
    private final String uniquePrefix;

    /** The latest create request. Guarded by this, so that no create is sent after the search for an abandoned znode. */
    private CompletableFuture<Created> sent;

    /** The created znode or the failure with which this class has completed {@link #result}. Any other completion comes from the caller. */
    private volatile Object outcome;

    private Creates(Requests client, NewNode node) {
        this.client = client;
        this.result = new Steps<>(client);
        this.parentMode = node.parentMode().orElse(null);
        this.uniquePrefix = node.isProtected() ? "_c_" + UUID.randomUUID() + "-" : null; // As in Curator.
        int nameAt = node.path().lastIndexOf('/') + 1;
        this.request = node.plain()
                .at(
                        uniquePrefix == null
                                ? node.path()
                                : node.path().substring(0, nameAt)
                                        + uniquePrefix
                                        + node.path().substring(nameAt));
    }

    /** Creates the znode, and implements the options of the {@link NewNode} with plain create requests. */
    public static CompletableFuture<Created> create(Requests client, NewNode node) {
        return create(client, node, false);
    }

    /**
     * Like {@link #create(Requests, NewNode)}.
     *
     * @param isFollowed whether the caller sends further requests without waiting for the result. A throttled first attempt is then
     *     repeated, for the reason given at {@link Retry#aloneIfThrottled}.
     */
    public static CompletableFuture<Created> create(Requests client, NewNode node, boolean isFollowed) {
        Creates creates = new Creates(client, node);
        creates.attempt(isFollowed);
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

    /**
     * Creates the missing ancestors of a path. A missing chroot is created as a persistent znode. The client cannot create the chroot's own
     * parent.
     */
    public static CompletableFuture<Void> parents(Requests client, String path, CreateMode mode) {
        return parents(client, path, mode, ParentAcl.OPEN);
    }

    private static CompletableFuture<Void> parents(Requests client, String path, CreateMode mode, ParentAcl acl) {
        String parent = Paths.parent(path);
        if (parent.equals("/")) {
            return ensure(client, NewNode.persistent(parent).acl(acl));
        }
        NewNode node = NewNode.of(parent, mode).acl(acl);
        return ensure(client, mode == CreateMode.CONTAINER ? node.withContainerParents() : node.withParents());
    }

    private void attempt() {
        attempt(false);
    }

    private void attempt(boolean isFollowed) {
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
            if (uniquePrefix != null && Retry.isLoss(failure)) {
                search(failure);
            } else if (isFollowed && Retry.wasThrottled(failure)) {
                attempt();
            } else if (parentMode != null && !isRoot && Retry.is(failure, ErrorCode.NO_NODE)) {
                createParents(ParentAcl.choices(request.acl()));
            } else {
                fail(uniquePrefix != null && request.mode().isEphemeral() ? Retry.ofEphemeral(failure) : failure);
            }
        });
    }

    private void createParents(List<ParentAcl> choices) {
        result.after(parents(client, request.path(), parentMode, choices.get(0)), created -> attempt(), failure -> {
            if (choices.size() > 1 && Retry.is(failure, ErrorCode.INVALID_ACL)) {
                createParents(choices.subList(1, choices.size()));
            } else {
                fail(failure);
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
            Object ownOutcome = outcome;
            if (ownOutcome != null && ownOutcome.equals(failure == null ? created : failure)) {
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

    /**
     * Searches for the znode after a lost response. An ephemeral znode that its owner does not know about would block other clients, so the
     * search for such a znode is retried until the session ends.
     */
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

    /**
     * Looks for the protected znode. It syncs first, because after a sync a create from an earlier connection is either visible or will
     * never be executed.
     */
    private CompletableFuture<Optional<Created>> find() {
        String parent = Paths.parent(request.path());
        return client.sync(parent)
                .thenCompose(synced -> client.getChildren(parent))
                .thenCompose(children -> children.names().stream()
                        .filter(name -> name.startsWith(uniquePrefix))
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
