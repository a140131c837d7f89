package io.paddock.server.toolkit;

import io.paddock.common.Path;
import io.paddock.server.storage.snapshot.SnapshotReader;
import io.paddock.server.tree.Tree;

/** One side of a comparison. Immutable. */
record ComparedTree(SnapshotReader.Inspected snapshot, TreeSums sums, TreeLayers layers) {

    ComparedTree(SnapshotReader.Inspected snapshot) {
        this(snapshot, new TreeSums(snapshot.tree()), new TreeLayers(snapshot.tree()));
    }

    /** The path, as the original has it: that of the root is empty. */
    String label(int node) {
        return node == 0 ? "" : snapshot.tree().path(node).toString();
    }

    /** Sorted by name; null if there is no such znode. */
    int[] childrenOf(String path) {
        int node = snapshot.tree().find(Path.of(path));
        return node == Tree.NONE ? null : TreeLayers.childrenOf(snapshot.tree(), node);
    }

    /** With an empty line behind. */
    String summary() {
        StringBuilder text = new StringBuilder();
        text.append("Node count: ").append(snapshot.tree().size()).append('\n');
        text.append("Total size: ").append(sums.bytes(0)).append('\n');
        text.append("Max depth: ").append(layers.count()).append('\n');
        for (int depth = 0; depth < layers.count(); depth++) {
            text.append("Count of nodes at depth " + depth + ": " + layers.at(depth).length + "\n");
        }
        return text.toString();
    }
}
