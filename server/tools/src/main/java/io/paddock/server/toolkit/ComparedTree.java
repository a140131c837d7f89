package io.paddock.server.toolkit;

/** One of the two snapshots that {@link SnapshotComparison} compares. Immutable. */
record ComparedTree(Outline outline, TreeLayers layers) {

    ComparedTree(Outline outline) {
        this(outline, new TreeLayers(outline));
    }

    /** Returns the children sorted by name, or null if there is no such znode. */
    int[] childrenOf(String path) {
        int node = outline.find(path);
        return node == Outline.NONE ? null : TreeLayers.childrenOf(outline, node);
    }

    /** Returns the tree's statistics as text that ends with a line break. */
    String summary() {
        StringBuilder text = new StringBuilder();
        text.append("Node count: ").append(outline.size()).append('\n');
        text.append("Total size: ").append(outline.bytes(0)).append('\n');
        text.append("Max depth: ").append(layers.count()).append('\n');
        for (int depth = 0; depth < layers.count(); depth++) {
            text.append("Count of nodes at depth " + depth + ": " + layers.at(depth).length + "\n");
        }
        return text.toString();
    }
}
