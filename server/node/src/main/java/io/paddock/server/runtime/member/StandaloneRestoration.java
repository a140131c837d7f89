package io.paddock.server.runtime.member;

import io.paddock.common.Zxid;
import io.paddock.server.replica.Replica;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.tree.Tree;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Restores a snapshot on a standalone server, which continues with a new replica. Owned by the replica thread. */
final class StandaloneRestoration extends Restoration {

    private final ReplicaThread replicaThread;
    private final Function<Tree, Replica> replicas;

    /** @param replicas creates the replica for a restored tree */
    StandaloneRestoration(ServerParts parts, Function<Tree, Replica> replicas) {
        super(parts);
        this.replicaThread = parts.replicaThread();
        this.replicas = replicas;
    }

    @Override
    void install(Tree restoredTree, CompletableFuture<Long> done) {
        parts.database().snapshotSchedule().onAgreementLost();
        parts.clients().periods().abort();
        replace(restoredTree, done);
    }

    /**
     * Runs on the replica thread, and blocks it until the files are written, so that no client is served and the old tree cannot
     * change. All proposals are committed first, so that the saved copy contains every acknowledged write.
     */
    private void replace(Tree restoredTree, CompletableFuture<Long> done) {
        Replica previous = replicaThread.replica();
        if (previous.hasNews()) {
            replicaThread.driver().runExclusive(previous::applyCommitted);
        }
        if (previous.outstanding() > 0) {
            replicaThread.post(() -> replace(restoredTree, done));
            return;
        }
        long zxid = restoredTree.lastZxid();
        previous.prepareRestore(restoredTree);
        parts.database().changes().begin();
        try {
            replicaThread.driver().flushAppends();
            Path savedFolder =
                    parts.database().replace(previous.tree(), restoredTree).join();
            LOG.info(
                    "Restored the snapshot with last zxid {}; continuing at zxid {}. The previous data is in {}",
                    Zxid.toHex(zxid),
                    Zxid.toHex(restoredTree.lastZxid()),
                    savedFolder);
            Replica restored = replicas.apply(restoredTree);
            replicaThread.driver().drive(restored);
            serve(restored);
            done.complete(zxid);
        } catch (CompletionException writeFailure) {
            serve(previous);
            done.completeExceptionally(writeFailure.getCause());
        } finally {
            parts.database().changes().end();
        }
    }

    private void serve(Replica replica) {
        parts.clients().periods().start(replica);
        parts.database().snapshotSchedule().onAgreed();
    }
}
