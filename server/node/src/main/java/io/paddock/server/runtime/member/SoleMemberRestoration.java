package io.paddock.server.runtime.member;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.Replica;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Restores a snapshot on the only member of an ensemble. The member stops leading, replaces its files in the same way as a follower that
 * receives a snapshot from its leader, and elects itself again. That removes the old transaction logs, so a server that joins later with
 * old data cannot be sent a diff that skips the restore.
 *
 * <p>Owned by the replica thread.
 */
final class SoleMemberRestoration extends Restoration {

    private final Supplier<Ensemble> members;

    /** Logs the success of the restore in progress, and completes its future; null if no restore is in progress. */
    private Runnable report;

    SoleMemberRestoration(ServerParts parts, Supplier<Ensemble> members) {
        super(parts);
        this.members = members;
    }

    @Override
    public String refusal() {
        Ensemble ensemble = members.get();
        return ensemble.peers().size() == 1 && ensemble.isVoter(parts.config().serverId())
                ? null
                : "Cannot restore over HTTP in an ensemble of several servers, because their data would differ. Stop all"
                        + " servers and run paddock backup restore on each one, or start each one with only the snapshot file in"
                        + " dataDir/version-2";
    }

    @Override
    void install(Tree restoredTree, CompletableFuture<Long> done) {
        Replica replica = parts.replicaThread().replica();
        if (!replica.participation().isSoleLeader()) {
            done.completeExceptionally(
                    new IllegalStateException("an election or a reconfiguration is in progress. Try again"));
            return;
        }
        Path savedFolder;
        try {
            // The replica thread waits for the disk, so that no write is acknowledged after this copy.
            savedFolder = parts.database().keep(replica.captureCommitted());
        } catch (IOException writeFailure) {
            done.completeExceptionally(writeFailure);
            return;
        }
        long zxid = restoredTree.lastZxid();
        replica.restore(restoredTree);
        report = () -> {
            LOG.info(
                    "Restored the snapshot with last zxid {}. The previous data is in {}",
                    Zxid.toHex(zxid),
                    savedFolder);
            done.complete(zxid);
        };
    }

    /** Called when the server has a quorum again, which means that a restored tree is on disk. */
    void onJoined() {
        if (report != null) {
            report.run();
            report = null;
        }
    }
}
