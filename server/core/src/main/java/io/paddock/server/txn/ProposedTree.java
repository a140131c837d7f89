package io.paddock.server.txn;

import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.server.tree.EphemeralOwner;
import io.paddock.server.tree.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The leader's view of the tree, including all changes that are proposed but not yet applied. The changed znodes form an overlay on the
 * tree.
 *
 * <p>A znode enters the overlay when its first change is prepared, and leaves it when its last change has been applied. The changes of the
 * transaction being prepared can be undone, so a failed multi has no effect.
 *
 * <p>Owned by the replica thread.
 */
public final class ProposedTree {

    private static final int PATH_BYTES_PER_VISIT = 128;

    private final Tree tree;
    private final Map<Path, ProposedZnode> nodes = new HashMap<>();
    private final Map<Long, Set<Path>> createdEphemerals = new HashMap<>();

    /** All znode states that were passed to {@link #put} and are not applied yet, oldest first. */
    private final ArrayDeque<ProposedZnode> changes = new ArrayDeque<>();

    /** For each change of the transaction being prepared, the overlay entry that it replaced, or null if there was none. */
    private final ArrayList<ProposedZnode> undo = new ArrayList<>();

    /** The existing znodes of the overlay, by parent. Null until {@link #forEachChild} needs it, and again when the overlay is empty. */
    private Map<Path, Set<Path>> byParent;

    private long digest;
    private long visits;
    private long queued;
    private long removed;

    public ProposedTree(Tree tree) {
        this.tree = tree;
        this.digest = tree.digest();
    }

    /** Returns the digest that the tree will have after all proposals are applied. */
    long digest() {
        return digest;
    }

    /** Returns the znode's state after all proposals are applied, or null if it will not exist. */
    ProposedZnode find(Path path) {
        ProposedZnode znode = nodes.get(path);
        if (znode != null) {
            return znode.exists ? znode : null;
        }
        int node = tree.find(path);
        return node == Tree.NONE ? null : ProposedZnode.of(tree, node, path);
    }

    /**
     * Calls the action with the path of each child that this existing znode will have. The paths are passed one at a time, because together
     * they may not fit into the heap.
     */
    void forEachChild(Path path, ProposedZnode parent, Consumer<Path> action) {
        int node = tree.find(path);
        if (node != Tree.NONE && tree.czxid(node) == parent.czxid) {
            tree.forEachChild(node, child -> {
                Path childPath = visit(tree.path(child));
                if (!nodes.containsKey(childPath)) {
                    action.accept(childPath);
                }
            });
        }
        if (byParent == null) {
            byParent = new HashMap<>();
            changes.forEach(change -> indexByParent(change.path));
        }
        byParent.getOrDefault(path, Set.of()).forEach(child -> action.accept(visit(child)));
    }

    /**
     * Returns a copy of an existing znode's data. Refuses the request with BadVersion if a change of the data is not applied yet. The
     * copied bytes count as {@link #visits}, because the size of the request does not reflect this work.
     */
    byte[] copyData(Path path, ProposedZnode znode) {
        int node = tree.find(path);
        Refusal.require(node != Tree.NONE && tree.mzxid(node) == znode.mzxid, ErrorCode.BAD_VERSION);
        visits += znode.dataLength / PATH_BYTES_PER_VISIT;
        return tree.data(node);
    }

    private Path visit(Path path) {
        visits += 1 + path.length() / PATH_BYTES_PER_VISIT;
        return path;
    }

    /**
     * Returns the number of znodes that {@link #forEachChild} and {@link #ephemeralsOf} have visited so far, including for failed writes. A
     * long path may count as several visits.
     */
    public long visits() {
        return visits;
    }

    /** Updates {@link #byParent}. Call after the overlay's entry for this path has changed. */
    private void indexByParent(Path path) {
        if (byParent == null || path.isRoot()) {
            return;
        } else if (existed(nodes.get(path))) {
            byParent.computeIfAbsent(path.parent(), parent -> new LinkedHashSet<>())
                    .add(path);
        } else {
            byParent.computeIfPresent(path.parent(), (parent, all) -> all.remove(path) && all.isEmpty() ? null : all);
        }
    }

    /** Returns a lower bound on the znodes of a subtree, including its root, without visiting them. */
    long subtreeSizeAtLeast(Path path) {
        int node = tree.find(path);
        return node == Tree.NONE ? 0 : 1L + tree.descendants(node) - nodes.size();
    }

    /** Returns true if a proposal that is not applied yet creates, changes or deletes the znode, or creates or deletes one of its children. */
    public boolean changes(Path path) {
        return nodes.containsKey(path);
    }

    /** Records a new state for a znode. {@code former} must be the result of {@link #find}, which is null if the znode does not exist. */
    void put(Path path, ProposedZnode former, ProposedZnode now, long zxid) {
        now.changedBy = zxid;
        now.path = path;
        queued++;
        digest += now.digest() - (former == null ? 0 : former.digest());
        changes.add(now);
        undo.add(nodes.put(path, now));
        indexEphemeral(path, former, now);
        indexByParent(path);
    }

    private void indexEphemeral(Path path, ProposedZnode former, ProposedZnode now) {
        if (former == null && now.exists && EphemeralOwner.isSession(now.owner)) {
            createdEphemerals
                    .computeIfAbsent(now.owner, id -> new LinkedHashSet<>())
                    .add(path);
        } else if (former != null && !now.exists && EphemeralOwner.isSession(former.owner)) {
            forgetEphemeral(former.owner, path);
        }
    }

    private void forgetEphemeral(long session, Path path) {
        Set<Path> created = createdEphemerals.get(session);
        if (created != null && created.remove(path) && created.isEmpty()) {
            createdEphemerals.remove(session);
        }
    }

    /** Returns the ephemerals that the session will own: first those in the tree that no proposal deletes, then those that proposals create. */
    List<Path> ephemeralsOf(long session) {
        List<Path> paths = new ArrayList<>();
        Set<Path> created = createdEphemerals.getOrDefault(session, Set.of());
        for (Path path : tree.ephemeralsOf(session)) {
            ProposedZnode znode = nodes.get(path);
            boolean isStillOwned = znode == null || (znode.exists && znode.owner == session);
            if (isStillOwned && !created.contains(path)) {
                paths.add(path);
            }
        }
        paths.addAll(created);
        visits += paths.size();
        return paths;
    }

    /** Reverts every change since the last {@link #seal}. */
    void undo() {
        for (int i = undo.size() - 1; i >= 0; i--) {
            ProposedZnode undone = changes.removeLast();
            ProposedZnode former = undo.get(i);
            ProposedZnode before = former != null ? former : fromTree(undone.path);
            digest += digestOf(before) - undone.digest();
            if (undone.exists && EphemeralOwner.isSession(undone.owner) && !existed(before)) {
                forgetEphemeral(undone.owner, undone.path);
            } else if (!undone.exists && former != null && former.exists && EphemeralOwner.isSession(former.owner)) {
                createdEphemerals
                        .computeIfAbsent(former.owner, id -> new LinkedHashSet<>())
                        .add(undone.path);
            }
            if (former == null) {
                nodes.remove(undone.path);
            } else {
                nodes.put(undone.path, former);
            }
            indexByParent(undone.path);
        }
        removed += undo.size();
        undo.clear();
    }

    /** Completes the current transaction. Its changes stay in the overlay until it has been applied. */
    void seal() {
        undo.clear();
    }

    /** Removes the changes up to this zxid from the overlay, because they have been applied to the tree. */
    public void applied(long zxid) {
        while (!changes.isEmpty() && changes.peek().changedBy <= zxid) {
            ProposedZnode znode = changes.remove();
            removed++;
            boolean wasLast = nodes.remove(znode.path, znode);
            if (wasLast && znode.exists && EphemeralOwner.isSession(znode.owner)) {
                forgetEphemeral(znode.owner, znode.path);
            }
            indexByParent(znode.path);
        }
        if (nodes.isEmpty()) {
            byParent = null;
        }
        assert !nodes.isEmpty() || digest == tree.digest()
                : "nothing is proposed, and the digest differs from that of the tree";
    }

    /** Returns the total number of changes prepared so far. */
    public long queued() {
        return queued;
    }

    /** Returns how many of the {@link #queued} changes were applied or undone. */
    public long removed() {
        return removed;
    }

    private ProposedZnode fromTree(Path path) {
        int node = tree.find(path);
        return node == Tree.NONE ? null : ProposedZnode.of(tree, node, path);
    }

    private static boolean existed(ProposedZnode node) {
        return node != null && node.exists;
    }

    private static long digestOf(ProposedZnode node) {
        return node == null ? 0 : node.digest();
    }
}
