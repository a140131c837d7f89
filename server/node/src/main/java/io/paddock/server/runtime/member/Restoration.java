package io.paddock.server.runtime.member;

import io.paddock.common.BusyFiles;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces all data of a running server with a snapshot. Clients are disconnected, and can resume the sessions that the snapshot contains.
 * The previous data is saved in a separate folder. A restore that is reported as failed has changed nothing.
 */
public abstract class Restoration {

    static final Logger LOG = LoggerFactory.getLogger(Restoration.class);

    final ServerParts parts;

    Restoration(ServerParts parts) {
        this.parts = parts;
    }

    /** Returns the reason why this server cannot restore a snapshot, or null. Any thread may call this. */
    public String refusal() {
        return null;
    }

    /** Called on the replica thread. Completes {@code done} with the tree's last zxid when the tree is on disk. */
    abstract void install(Tree restoredTree, CompletableFuture<Long> done);

    /**
     * Starts the restore on a new thread. The future yields the snapshot's last zxid, or fails with an exception whose message gives
     * the reason.
     *
     * @param snapshot the snapshot file, which is deleted whether or not the restore succeeds
     */
    public CompletableFuture<Long> restore(Path snapshot) {
        CompletableFuture<Long> done = new CompletableFuture<>();
        Thread thread = new Thread(() -> read(snapshot, done), "paddock-restore");
        thread.setDaemon(true);
        thread.start();
        return done;
    }

    private void read(Path snapshot, CompletableFuture<Long> done) {
        try {
            Tree restoredTree = parts.database().read(snapshot);
            parts.replicaThread().post(() -> install(restoredTree, done));
        } catch (IOException | RuntimeException unusable) {
            done.completeExceptionally(unusable);
        } finally {
            remove(snapshot);
        }
    }

    private static void remove(Path snapshot) {
        try {
            BusyFiles.deleteIfExists(snapshot);
        } catch (IOException failure) {
            LOG.warn(
                    "Cannot delete the uploaded snapshot {}: {}. Delete the file by hand",
                    snapshot,
                    failure.getMessage());
        }
    }
}
