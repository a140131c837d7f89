package io.paddock.server.replica;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.replica.context.Beginning;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.stream.AppliedStream;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Apply;
import io.paddock.server.txn.Change;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.WriteResults;

/**
 * The replicated state: the tree, the results of recent writes, and the stream that publishes changes. It applies
 * committed transactions in the same way in every role.
 *
 * <p>Owned by the replica thread.
 */
final class StateMachine {

    /** The approximate size of a znode in a snapshot, without its path and data. */
    private static final long ZNODE_BYTES = 80;

    private final ReplicaListener listener;
    private final DigestCheck check;
    private final WriteResults results;
    private final AppliedStream stream;

    private Tree tree;
    private Apply apply;

    /** The time of the last transaction, if known. */
    private long lastTxnTimeMs;

    /**
     * The highest timestamp of any known transaction, even if it came from a wrong clock. New session IDs are derived from the wall clock,
     * and this timestamp helps to avoid IDs that were used before.
     */
    private long newestTimeMs;

    StateMachine(Tree tree, Beginning beginning, DigestCheck check, ReplicaListener listener) {
        this.listener = listener;
        this.check = check;
        this.results = beginning.results();
        this.stream = new AppliedStream(tree.lastZxid(), results);
        this.newestTimeMs = beginning.newestTxnMs();
        this.lastTxnTimeMs = newestTimeMs;
        results.continueAt(tree.lastZxid());
        use(tree);
    }

    Tree tree() {
        return tree;
    }

    AppliedStream stream() {
        return stream;
    }

    WriteResults results() {
        return results;
    }

    DigestCheck check() {
        return check;
    }

    long lastTxnTimeMs() {
        return lastTxnTimeMs;
    }

    long newestTimeMs() {
        return newestTimeMs;
    }

    long snapshotBytes() {
        return tree.dataSize() + tree.size() * ZNODE_BYTES + tree.aclBytes();
    }

    /** Applies the next committed transaction. The caller holds the tree lock. */
    Outcome apply(LoggedTxn txn) {
        int changesBefore = stream.changeCount();
        Outcome outcome = apply.apply(txn);
        results.onApplied(txn, outcome);
        listener.applied(txn.txn());
        lastTxnTimeMs = txn.header().timeMs();
        newestTimeMs = Math.max(newestTimeMs, lastTxnTimeMs);
        check.onApplied(txn, tree.digest());
        if (txn.header().type() == OpCode.CLOSE_SESSION) {
            listener.sessionEnded(txn.header(), stream.changesSince(changesBefore));
            for (Change change : stream.changesSince(changesBefore)) {
                listener.ephemeralDeleted(txn.header().sessionId(), change.path());
            }
        }
        return outcome;
    }

    /** Replaces the tree with an earlier state of this server's own history. */
    void replaceTree(Tree newTree) {
        results.restart(newTree.lastZxid());
        use(newTree);
    }

    /** Replaces the tree with a snapshot from a leader or an operator. */
    void adoptTree(Tree received) {
        replaceTree(received);
        newestTimeMs = Math.max(newestTimeMs, received.newestTimeMs());
        lastTxnTimeMs = Math.max(lastTxnTimeMs, received.newestTimeMs());
        check.onReceived();
    }

    /** Frees the tree's heap, and leaves an empty read-only tree at the same zxid. */
    void releaseTree() {
        Tree former = tree;
        Tree placeholder = new Tree(0);
        placeholder.setAcl(placeholder.find(Path.ROOT), Acl.READ_ONLY, 0);
        placeholder.lastZxid(former.lastZxid());
        replaceTree(placeholder);
        former.discard();
    }

    private void use(Tree newTree) {
        tree = newTree;
        newestTimeMs = Math.max(newestTimeMs, RecoveryMark.knownUntilMs(newTree));
        apply = new Apply(newTree, stream.changes());
        stream.restart(newTree.lastZxid());
        check.onRestored(newTree);
    }
}
