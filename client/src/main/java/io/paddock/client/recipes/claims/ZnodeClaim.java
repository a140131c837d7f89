package io.paddock.client.recipes.claims;

import io.paddock.client.Client;
import io.paddock.client.Created;
import io.paddock.client.DidNotHappenException;
import io.paddock.client.NewNode;
import io.paddock.client.SessionState;
import io.paddock.client.WatchEvent;
import io.paddock.client.compound.Retry;
import io.paddock.client.recipes.support.Znodes;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * A lock acquisition ({@link Claim}) that consists of one ephemeral sequential znode. It watches the znode, and fails when the session
 * expires or is closed, or when another client deletes the znode. Unless a subclass sets a further condition, it is granted when the znode
 * exists.
 *
 * <p>Thread-safe.
 */
public class ZnodeClaim extends Claim {

    final String parent;

    private final CompletableFuture<Created> creation;

    /** Starts to create {@code <parent>/_c_<uuid>-<label><number>}. The caller then calls {@link #start}. */
    ZnodeClaim(Client client, String parent, String label, byte[] data) {
        super(client);
        this.parent = parent;
        this.creation = Znodes.createMarked(
                client,
                NewNode.ephemeral(Znodes.join(parent, label)).sequential().data(data),
                true); // A lock and a lease send their first listing right after the create.
    }

    final void start() {
        then(creation, created -> {
            watch(); // Must be first, so that a refused watch fails the claim before it can be granted.
            onCreated();
        });
    }

    void onCreated() {
        grant();
    }

    /** Returns the created znode. The creation must have succeeded. */
    final Created znode() {
        return creation.join();
    }

    /**
     * Returns the fencing token, which is the zxid that created the znode. Unlike the sequence number, it does not restart when the parent
     * is deleted.
     */
    public final long token() {
        return znode().stat().czxid();
    }

    @Override
    public final List<Long> tokens() {
        return List.of(token());
    }

    /**
     * Returns false on a read-only server, which has no quorum and does not learn that the session has expired. Also returns false while
     * the client is closing, because the server deletes the znode before the client gets the response.
     */
    @Override
    final boolean isInSession() {
        return client.state() == SessionState.CONNECTED && !client.isEnded() && isSameSession();
    }

    @Override
    CompletableFuture<Void> release() {
        return Znodes.deleteMarked(client, creation);
    }

    /**
     * Repeats a read until a response arrives. Fails if the session that owns the znode expires, even if the read succeeds in the next
     * session.
     */
    final <T> CompletableFuture<T> read(Supplier<CompletableFuture<T>> request) {
        return Retry.inSession(client, znode().stat().ephemeralOwner(), request).handle((result, failure) -> {
            if (failure == null ? !isSameSession() : Retry.is(failure, ErrorCode.SESSION_EXPIRED)) {
                throw gone();
            }
            if (failure != null) {
                throw new CompletionException(Retry.cause(failure));
            }
            return result;
        });
    }

    final DidNotHappenException gone() {
        return new DidNotHappenException(
                ErrorCode.SESSION_EXPIRED,
                OpCode.CREATE2,
                parent,
                "the waiter's znode is gone: the session ended, or another client deleted it");
    }

    private boolean isSameSession() {
        return Znodes.sessionId(client) == znode().stat().ephemeralOwner();
    }

    private void watch() {
        if (isLeft()) {
            return;
        }
        read(() -> client.getData(znode().path(), this::onEvent)).exceptionally(failure -> {
            fail(Retry.is(failure, ErrorCode.NO_NODE) ? gone() : failure);
            return null;
        });
    }

    private void onEvent(WatchEvent event) {
        if (event.kind() != WatchEvent.Kind.DELETED) {
            watch();
        } else if (!isLeft()) {
            fail(gone());
        }
    }
}
