package io.paddock.server.replica.context;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.server.tree.Tree;
import io.paddock.server.zab.history.RecoveryId;

/**
 * Records in the tree that its data comes from a {@code paddock recover} or from a restored backup. The record is stored in the stat of
 * {@code /zookeeper/quota}, so it is written atomically with a snapshot, and ZooKeeper preserves it. No digest covers
 * that znode, and no client can delete it or change its czxid or ctime.
 */
public final class RecoveryMark {

    private static final Path ZNODE = Path.of("/zookeeper/quota");

    private RecoveryMark() {}

    /** Returns the epoch of the last {@code paddock recover} from which the tree descends, or 0. */
    public static long recoveredEpoch(Tree tree) {
        int node = tree.find(ZNODE);
        return node == Tree.NONE || Zxid.counter(tree.czxid(node)) != 0 ? 0 : Zxid.epoch(tree.czxid(node));
    }

    public static RecoveryId recovery(Tree tree) {
        long epoch = recoveredEpoch(tree);
        return epoch == 0 ? RecoveryId.NONE : new RecoveryId(epoch, tree.ctime(tree.find(ZNODE)));
    }

    /** Records the given recovery in the tree. The tree's last zxid must be the start of the recovery's epoch. */
    public static void markRecovered(Tree tree, RecoveryId recovery) {
        tree.makeNewest(findOrAdd(tree, ZNODE), Zxid.of(recovery.epoch(), 0), recovery.stamp());
    }

    /**
     * Records that the tree was restored at its last zxid, and replaces an earlier history.
     *
     * @param knownUntilMs the latest known timestamp in the replaced history
     */
    public static void markRestored(Tree tree, long knownUntilMs) {
        int node = findOrAdd(tree, ZNODE);
        tree.setData(node, tree.data(node), tree.version(node), tree.lastZxid(), knownUntilMs);
    }

    /** Whether the tree comes from a backup, and has had no transaction since. */
    public static boolean isJustRestored(Tree tree) {
        return knownUntilMs(tree) > 0
                && tree.mzxid(tree.find(ZNODE)) == tree.lastZxid()
                && recoveredEpoch(tree) < Zxid.epoch(tree.lastZxid());
    }

    /** Returns the time that was given to {@link #markRestored}, or 0. */
    public static long knownUntilMs(Tree tree) {
        int node = tree.find(ZNODE);
        return node == Tree.NONE || Zxid.counter(tree.mzxid(node)) != 0 ? 0 : tree.mtime(node);
    }

    /** Returns the znode, and creates it if necessary. A snapshot that another program has written may lack the system znodes. */
    private static int findOrAdd(Tree tree, Path path) {
        if (tree.find(path) == Tree.NONE) {
            tree.create(findOrAdd(tree, path.parent()), path, new byte[0], Acl.OPEN, 0, -1, 0, 0);
        }
        return tree.find(path);
    }
}
