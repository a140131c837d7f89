package io.paddock.server.runtime.member;

import io.paddock.common.Zxid;
import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.replica.Replica;
import io.paddock.server.runtime.clients.ClientService;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.storage.recovery.HistoryChanges;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.storage.space.LearnerSpace;
import io.paddock.server.storage.space.TreeSize;
import io.paddock.server.storage.transfer.HistoryKeeper;
import io.paddock.server.storage.transfer.ReceivedSnapshot;
import io.paddock.server.storage.transfer.SnapshotIntake;
import io.paddock.server.tree.Tree;
import io.paddock.server.zab.Discovering;
import io.paddock.server.zab.EnsembleRole;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.history.History;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.wire.Proposal;
import io.paddock.server.zab.wire.RecordedVoters;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the disk operations of a replica in an ensemble, and posts their results to the replica thread. Each operation is ordered
 * after all earlier appends to the log. In this class, "history" means the server's snapshots and transaction logs. Owned by the replica
 * thread.
 */
final class MemberStorage {

    private static final Logger LOG = LoggerFactory.getLogger(MemberStorage.class);

    private final ReplicaThread replicaThread;
    private final ClientService clients;
    private final MemoryBudget budget;
    private final History history;
    private final HistoryKeeper files;
    private final HistoryChanges changes;
    private final SnapshotSchedule snapshots;
    private final LearnerSpace diskSpace;
    private final DiskBacklogBudget backlog;

    /** The tree's heap usage at the last role change. Read by the thread that receives a snapshot. */
    private volatile long treeBytes;

    MemberStorage(ServerParts parts, History history) {
        this.replicaThread = parts.replicaThread();
        this.clients = parts.clients();
        this.budget = parts.memory();
        this.history = history;
        this.files = parts.database().keeper();
        this.changes = parts.database().changes();
        this.snapshots = parts.database().snapshotSchedule();
        this.diskSpace = parts.database().newLearnerSpace();
        this.backlog = new DiskBacklogBudget(budget);
    }

    /**
     * Returns the reader for a leader's snapshot. It builds the tree in the heap, or spools the snapshot to a file if two trees would not
     * fit.
     */
    SnapshotIntake snapshotIntake() throws IOException {
        SnapshotIntake inHeap = diskSpace.limit(files.intake(), false);
        SnapshotIntake onDisk = diskSpace.limit(files.spoolingIntake(), true);
        return (stream, hashSeed, zxid, recordBytesMax) ->
                (spoolsSnapshot() ? onDisk : inHeap).read(stream, hashSeed, zxid, recordBytesMax);
    }

    /**
     * Returns true if a snapshot should be spooled to disk. If the disk has no space for that, the snapshot goes into the heap,
     * provided that a second tree of the current size fits. Any thread may call this.
     */
    private boolean spoolsSnapshot() {
        return treeBytes > (diskSpace.spoolFits() ? 1 : 2) * budget.secondTreeBytes();
    }

    /** Returns false if the disk has no space for this transaction. A server that was catching up then asks for a snapshot next time. */
    boolean tryAccept(int transactionBytes) {
        return diskSpace.tryAccept(
                transactionBytes, history, replicaThread.replica().serves());
    }

    void onTransition(EnsembleRole from, EnsembleRole to) {
        treeBytes = replicaThread.replica().tree().heapBytes();
        if (to instanceof Discovering) {
            diskSpace.onConnected();
        }
        if (from.serves() && !to.serves()) {
            snapshots.onAgreementLost();
        }
    }

    void onJoined(EnsembleRole role) {
        if (role instanceof Leading) {
            snapshots.onLeading();
        }
    }

    void afterStep(Replica replica) {
        history.allowWaiting(backlog.budgetBytes(replica.tree(), clients.clientStateBytes()));
        if (replica.serves()) {
            snapshots.onApplied(replica.tree().lastZxid());
            snapshots.onAgreed();
        }
    }

    void append(Proposal proposal) {
        diskSpace.onAppended(proposal.bytes());
        replicaThread.driver().append(proposal.toBeSent()); // Queue the compact form: the write may be delayed.
    }

    void persistVoters(RecordedVoters voters) {
        replicaThread.driver().flushAppends();
        files.persistVoters(voters);
    }

    void onHistoryShared() {
        files.onHistoryShared();
    }

    void onSoleVoter(long sharedZxid) {
        files.onSoleVoter(sharedZxid);
    }

    void onLearner() {
        files.onLearner();
    }

    void persistJoin(RecoveryId recovery) {
        files.persistJoin(recovery);
    }

    void persistEpochs(long accepted, long current) {
        Replica replica = replicaThread.replica();
        replicaThread.driver().flushAppends();
        files.persistEpochs(
                accepted,
                current,
                () -> replicaThread.post(() -> replica.participation().onEpochsPersisted(accepted, current)));
    }

    void truncate(long zxid) {
        LOG.info(
                "Truncating the transaction log after zxid {}: the leader lacks the later transactions",
                Zxid.toHex(zxid));
        Replica replica = beginRewrite();
        boolean reload = replica.tree().lastZxid() > zxid;
        if (reload && treeBytes > budget.secondTreeBytes()) {
            replica.releaseTree();
        }
        files.truncate(
                zxid,
                reload,
                result -> endRewrite(
                        result.done() ? () -> replica.onTruncated(zxid, result.tree()) : replica::onTruncateRefused));
    }

    void saveDiverged(long afterZxid) {
        files.saveDiverged(afterZxid, diskSpace.promisedBytes(), this::onProgress);
    }

    /** Replaces the history with the replica's own tree. */
    void saveOwnTree(long zxid) {
        Replica replica = beginRewrite();
        files.replace(
                replica.tree(),
                ReceivedSnapshot.NO_DRAFT,
                this::onProgress,
                zxid,
                () -> endRewrite(() -> replica.participation().onSnapshotSaved(zxid)));
    }

    /** Replaces the history and the tree with a snapshot. */
    void save(ReceivedSnapshot received, long zxid) {
        Replica replica = beginRewrite();
        if (received.spool() == null) {
            backlog.onTreeReceived(received.tree().heapBytes());
            files.replace(
                    received.tree(), received.draft(), this::onProgress, zxid, () -> onSaved(zxid, received.tree()));
            return;
        }
        backlog.onTreeReceived(replica.tree().heapBytes()); // The best estimate before the spool is read.
        LOG.info(
                "Releasing this server's data tree ({} MB of heap) before loading the leader's snapshot",
                replica.tree().heapBytes() >> 20);
        // If the new tree cannot be loaded, the process exits, and the next start finds the old files.
        replica.releaseTree();
        files.replace(received.spool(), this::onProgress, zxid, tree -> onSaved(zxid, tree));
    }

    private Replica beginRewrite() {
        replicaThread.driver().flushAppends();
        changes.begin();
        return replicaThread.replica();
    }

    // Called by the thread that writes the files.

    private void onProgress() {
        replicaThread.post(() -> replicaThread.replica().participation().onDiskMoved());
    }

    private void onSaved(long zxid, Tree tree) {
        endRewrite(() -> {
            backlog.onTreeSaved();
            snapshots.onTreeSize(TreeSize.of(tree).snapshotBytes());
            snapshots.onReplaced();
            replicaThread.replica().onSnapshotSaved(zxid, tree);
        });
    }

    private void endRewrite(Runnable result) {
        replicaThread.post(() -> {
            changes.end();
            result.run();
        });
    }
}
