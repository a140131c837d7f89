package io.paddock.server.toolkit;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The znodes of each depth, sorted by their paths. Only siblings are ever compared: of two znodes with different parents the
 * parents' paths decide, with the slash that follows them, for names have none. Hence two orders for each depth: that of the
 * paths, and that of the paths with a slash behind, which is the order for the children. Immutable.
 */
final class TreeLayers {

    private final List<int[]> layers = new ArrayList<>();

    TreeLayers(Tree tree) {
        int[] parents = {0};
        layers.add(parents);
        while (true) {
            int count = Arrays.stream(parents).map(tree::childCount).sum();
            if (count == 0) {
                return;
            }
            int[] sorted = new int[count];
            int[] sortedWithSlash = new int[count];
            int at = 0;
            for (int parent : parents) {
                Child[] children = children(tree, parent);
                sort(children, Comparator.comparing(Child::name), sorted, at);
                sort(children, Comparator.comparing(child -> child.name + '/'), sortedWithSlash, at);
                at += children.length;
            }
            layers.add(sorted);
            parents = sortedWithSlash;
        }
    }

    private record Child(int node, String name) {}

    int count() {
        return layers.size();
    }

    /** Numbers of znodes, none if there is nothing so deep. The root is at depth 0. */
    int[] at(int depth) {
        return depth < layers.size() ? layers.get(depth) : new int[0];
    }

    /** The children of a znode, sorted by name. */
    static int[] childrenOf(Tree tree, int node) {
        Child[] children = children(tree, node);
        int[] sorted = new int[children.length];
        sort(children, Comparator.comparing(Child::name), sorted, 0);
        return sorted;
    }

    private static Child[] children(Tree tree, int node) {
        List<Child> children = new ArrayList<>(tree.childCount(node));
        if (tree.childCount(node) > 0) {
            WireOutput names = new WireOutput();
            tree.writeChildren(node, names);
            WireInput in = new WireInput(names.array(), 4, names.size());
            tree.forEachChild(node, child -> children.add(new Child(child, in.string())));
        }
        return children.toArray(Child[]::new);
    }

    private static void sort(Child[] children, Comparator<Child> order, int[] into, int at) {
        Arrays.sort(children, order);
        for (int i = 0; i < children.length; i++) {
            into[at + i] = children[i].node;
        }
    }
}
