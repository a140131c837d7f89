package io.paddock.server.toolkit;

import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.tree.Tree;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * Goes through a tree depth first, the children of each znode in the order in which the original shows them. That is the order
 * of its hash table, which follows from the names and from the order in which the snapshot has them: so the same table is
 * built here, for one znode at a time. Used by one thread.
 */
final class TreeWalk {

    /** Told of each znode in turn. */
    interface Visitor {
        /** Answers whether to go on to its children. */
        boolean enter(int node, String path, int level) throws IOException;

        /** Behind its children, if it has any and they were visited. */
        default void leave(int node) throws IOException {}
    }

    /** The table with which the original begins. */
    private static final int FIRST_CAPACITY = 8;

    private final Tree tree;

    TreeWalk(Tree tree) {
        this.tree = tree;
    }

    /** A znode whose children are being visited. */
    private record Open(int node, String pathBefore, Iterator<Map.Entry<String, Integer>> children) {}

    /** @param path of the first znode, as it shall be shown */
    void from(int first, String path, Visitor visitor) throws IOException {
        Deque<Open> open = new ArrayDeque<>();
        if (visitor.enter(first, path, 0) && tree.childCount(first) > 0) {
            open.push(open(first, path));
        }
        while (!open.isEmpty()) {
            Open parent = open.element();
            if (!parent.children.hasNext()) {
                open.pop();
                visitor.leave(parent.node);
                continue;
            }
            Map.Entry<String, Integer> next = parent.children.next();
            int child = next.getValue();
            String childPath = parent.pathBefore + next.getKey();
            if (visitor.enter(child, childPath, open.size()) && tree.childCount(child) > 0) {
                open.push(open(child, childPath));
            }
        }
    }

    private Open open(int node, String path) {
        WireOutput names = new WireOutput();
        tree.writeChildren(node, names);
        WireInput in = new WireInput(names.array(), 4, names.size());
        Map<String, Integer> order = new HashMap<>(FIRST_CAPACITY);
        tree.forEachChild(node, child -> order.put(in.string(), child));
        return new Open(
                node, path.equals("/") ? path : path + "/", order.entrySet().iterator());
    }
}
