package io.paddock.server.toolkit;

import io.paddock.server.tree.Tree;

/** How much lies below each znode of a snapshot. Immutable. */
final class TreeSums {

    private final int[] descendants;
    private final long[] bytes;

    /** @param tree as it was loaded: each znode has a greater number than its parent, and none is missing */
    TreeSums(Tree tree) {
        descendants = new int[tree.size()];
        bytes = new long[tree.size()];
        for (int n = tree.size() - 1; n >= 0; n--) {
            int node = n;
            bytes[node] = tree.dataLength(node);
            tree.forEachChild(node, child -> {
                descendants[node] += 1 + descendants[child];
                bytes[node] += bytes[child];
            });
        }
    }

    /** At any depth. */
    int descendants(int node) {
        return descendants[node];
    }

    /** Of its data and that of its descendants. */
    long bytes(int node) {
        return bytes[node];
    }
}
