package io.paddock.server.toolkit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The znodes of a snapshot, grouped by depth and sorted by path. Immutable.
 *
 * <p>The sort compares only the names of siblings, and never builds full paths. That works because names contain no slash: two znodes with
 * different parents sort in the same order as their parents' paths with a trailing slash. So each depth is sorted twice. The order by name
 * is the result for that depth. The order by name with a trailing slash determines the order in which the children are listed at the next
 * depth.
 */
final class TreeLayers {

    private final List<int[]> layers = new ArrayList<>();

    TreeLayers(Outline outline) {
        int[] parents = {0};
        layers.add(parents);
        while (true) {
            int[] layer =
                    new int[Arrays.stream(parents).map(outline::childCount).sum()];
            if (layer.length == 0) {
                return;
            }
            IntStream.Builder nextParents = IntStream.builder();
            int at = 0;
            for (int parent : parents) {
                int[] children = childrenOf(outline, parent);
                System.arraycopy(children, 0, layer, at, children.length);
                at += children.length;
                sorted(outline, Arrays.stream(children).filter(outline::hasChildren), "/")
                        .forEach(nextParents);
            }
            layers.add(layer);
            parents = nextParents.build().toArray();
        }
    }

    int count() {
        return layers.size();
    }

    /** Returns the znode numbers at this depth; empty if the tree is not that deep. The root is at depth 0. */
    int[] at(int depth) {
        return depth < layers.size() ? layers.get(depth) : new int[0];
    }

    /** The children of a znode, sorted by name. */
    static int[] childrenOf(Outline outline, int node) {
        IntStream.Builder children = IntStream.builder();
        outline.forEachChild(node, children);
        return sorted(outline, children.build(), "").toArray();
    }

    /**
     * Sorts znodes by name plus suffix. The names are decoded again for each comparison. For a parent with many children, keeping all names
     * as strings would take more heap than the whole {@link Outline}.
     */
    private static IntStream sorted(Outline outline, IntStream nodes, String suffix) {
        return nodes.boxed()
                .sorted(Comparator.comparing(node -> outline.name(node).concat(suffix)))
                .mapToInt(Integer::intValue);
    }
}
