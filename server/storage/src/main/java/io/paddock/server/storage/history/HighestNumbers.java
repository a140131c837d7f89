package io.paddock.server.storage.history;

import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotScan;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Txn;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Prepares a {@link PastSubtree} for a restore, so that the restored znodes do not reuse numbers that clients have seen. It raises the
 * sequence counters and data versions of the subtree and its parent to the highest values that the snapshots and logs show for each path.
 *
 * <p>The <em>restore point</em> is the zxid before which the subtree was rebuilt. Values from both before and after that point count, even
 * if the znode was deleted and recreated. A number that has overflowed counts as {@link Integer#MAX_VALUE}.
 *
 * <p>Used by one thread.
 */
public final class HighestNumbers {

    public static final long NO_GAP = Long.MAX_VALUE;

    private final Tree tree;
    private final byte[] parentPath;
    private final long beforeZxid;
    private boolean foundRestorePoint;

    public HighestNumbers(Tree tree, Path root, long beforeZxid) {
        this.tree = tree;
        this.parentPath = (root.isRoot() ? root : root.parent()).utf8();
        this.beforeZxid = beforeZxid;
    }

    /**
     * Raises the numbers to the highest values in these snapshots and logs. The first call must pass the files from which the tree was
     * rebuilt.
     *
     * @return the first zxid at or after the restore point after which transactions are missing, or {@link #NO_GAP}
     */
    public long raiseFrom(HistorySource source) throws IOException {
        try (RetainedLogs logs = new RetainedLogs(source)) {
            foundRestorePoint |= logs.logOf(beforeZxid) >= 0; // The log may have been purged meanwhile.
            long gapAfter = foundRestorePoint ? NO_GAP : beforeZxid;
            for (int log = 0; log <= logs.logOf(Long.MAX_VALUE); log++) {
                if (!logs.scan(log, Long.MAX_VALUE, this::onChange) && log >= logs.logOf(beforeZxid)) {
                    gapAfter = beforeZxid;
                }
            }
            long knownZxid = -1;
            for (SnapshotFile snapshot : logs.snapshots().all()) {
                // A snapshot adds nothing if the logs have no gap between the previous snapshot and this one.
                if (logs.startOfRun(snapshot.zxid()) <= knownZxid + 1 || read(logs.snapshots(), snapshot)) {
                    knownZxid = snapshot.zxid();
                }
            }
            Long gap = logs.gaps().ceilingKey(beforeZxid);
            return gap == null ? gapAfter : Math.min(gap, gapAfter);
        }
    }

    private void onChange(LoggedChange change) {
        Operation operation = Operation.of(change.type);
        if ((operation != Operation.CREATE && operation != Operation.SET_DATA)
                || !mayBeInTree(change.bytes, change.pathFrom, change.pathLength)) {
            return;
        }
        Path path = operation == Operation.CREATE ? change.path().parent() : change.path();
        int node = path == null ? Tree.NONE : tree.find(path);
        Txn txn = node == Tree.NONE ? null : change.decode().txn();
        if (txn instanceof Txn.SetData set) {
            raiseVersion(node, versionAfter(node, set.version(), change.zxid, set.data()));
        } else if (txn instanceof Txn.Create create && create.parentCVersion() != -1) {
            raiseSequence(node, create.parentCVersion());
        } else if (txn instanceof Txn.Create && change.zxid >= beforeZxid) { // ZooKeeper 3.3 logs no counter.
            raiseSequence(node, tree.cversion(node) + 1);
        }
    }

    /** Returns false, and changes nothing, if the snapshot is corrupt. */
    private boolean read(RetainedSnapshots snapshots, SnapshotFile snapshot) {
        Map<Integer, int[]> higher = new HashMap<>();
        SnapshotScan.Zxids intact = snapshots.scan(snapshot, (in, path, pathLength, data, length, acl, statFrom) -> {
            int node = pathLength == 0
                    ? tree.find(Path.ROOT)
                    : mayBeInTree(in, path, pathLength)
                            ? tree.find(Path.ofUtf8(Arrays.copyOfRange(in, path, path + pathLength)))
                            : Tree.NONE;
            if (node != Tree.NONE) {
                StatPersisted stat = StatPersisted.read(
                        new WireInput(Arrays.copyOfRange(in, statFrom, statFrom + StatPersisted.BYTES)));
                byte[] value = length < 0 ? null : Arrays.copyOfRange(in, data, data + length);
                int version = versionAfter(node, stat.version(), stat.mzxid(), value);
                if (capped(stat.cversion()) > tree.cversion(node) || capped(version) > tree.version(node)) {
                    higher.put(node, new int[] {stat.cversion(), version});
                }
            }
        });
        if (intact != null) {
            higher.forEach((node, numbers) -> {
                raiseSequence(node, numbers[0]);
                raiseVersion(node, numbers[1]);
            });
        }
        return intact != null;
    }

    /**
     * Returns the version that the restored znode needs. The restored data must not share a version with different, later data. Otherwise a
     * client that has read the later data could overwrite the restored data without noticing.
     */
    private int versionAfter(int node, int version, long zxid, byte[] data) {
        return version > 0 && zxid >= beforeZxid && !Arrays.equals(data, tree.data(node)) ? version + 1 : version;
    }

    private void raiseSequence(int node, int sequence) {
        if (capped(sequence) > capped(tree.cversion(node))) {
            tree.raiseParent(node, capped(sequence), tree.pzxid(node));
        }
    }

    private void raiseVersion(int node, int version) {
        if (capped(version) > capped(tree.version(node))) {
            tree.setData(node, tree.data(node), capped(version), tree.mzxid(node), tree.mtime(node));
        }
    }

    private static int capped(int number) {
        return number < 0 ? Integer.MAX_VALUE : number;
    }

    private boolean mayBeInTree(byte[] bytes, int from, int length) {
        return length >= parentPath.length
                && Arrays.equals(bytes, from, from + parentPath.length, parentPath, 0, parentPath.length);
    }
}
