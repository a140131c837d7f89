package io.paddock.client.compound;

import io.paddock.client.DidNotHappenException;
import io.paddock.client.MayHaveHappenedException;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Stat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Implements {@code Client.deleteGuaranteed}. After a lost response, another client may have created the path again. So each attempt reads the stat
 * first, and deletes only the znode that the first attempt saw.
 */
public final class GuaranteedDelete {

    private final Requests client;
    private final String path;
    private final int version;
    private final Steps<Void> result;

    /** The session ID at the time of the call; 0 if there was none. */
    private final long session;

    /** The stat of the znode to delete; null until the znode has been read. */
    private Stat target;

    /** The failure of a delete that may have been executed; null if there was none. */
    private Throwable lost;

    private GuaranteedDelete(Requests client, String path, int version) {
        this.client = client;
        this.path = path;
        this.version = version;
        this.result = new Steps<>(client);
        this.session = Retry.sessionId(client);
    }

    public static CompletableFuture<Void> start(Requests client, String path, int version) {
        GuaranteedDelete delete = new GuaranteedDelete(client, path, version);
        Steps<Void> result = delete.result;
        CompletableFuture<Void> attempts = Retry.acrossSessions(
                client,
                delete::attempt,
                failure -> Retry.isPassing(failure) || Retry.is(failure, ErrorCode.NOT_READ_ONLY));
        result.after(attempts, result::complete, failure -> {
            if (Retry.is(failure, ErrorCode.NO_NODE)) {
                result.complete(null);
            } else {
                result.completeExceptionally(delete.lost == null ? failure : Retry.unsettled(delete.lost, failure));
            }
        });
        return result;
    }

    private CompletableFuture<Void> attempt() {
        long sessionAtRead = Retry.sessionId(client);
        return client.sync(path)
                .thenCombine(client.exists(path), (synced, found) -> found)
                .thenCompose(found -> deleteIfTarget(found, sessionAtRead))
                .whenComplete((deleted, failure) -> {
                    if (Retry.cause(failure) instanceof MayHaveHappenedException e && e.operation() == OpCode.DELETE) {
                        lost = e;
                    }
                });
    }

    private CompletableFuture<Void> deleteIfTarget(Optional<Stat> found, long sessionAtRead) {
        if (result.isCancelled()
                || found.isEmpty()
                || (target != null && target.czxid() != found.get().czxid())) {
            return CompletableFuture.completedFuture(null);
        }
        long owner = found.get().ephemeralOwner();
        if (target == null && session != 0 && session != Retry.sessionId(client) && owner != 0 && owner != session) {
            throw new DidNotHappenException(
                    ErrorCode.NODE_EXISTS,
                    OpCode.DELETE,
                    path,
                    "the session expired before the delete, and the znode now belongs to session 0x"
                            + Long.toHexString(owner));
        }
        target = found.get();
        // If the session has expired since the read, another session may own the path by now.
        return sessionAtRead == Retry.sessionId(client) ? client.delete(path, version) : attempt();
    }
}
