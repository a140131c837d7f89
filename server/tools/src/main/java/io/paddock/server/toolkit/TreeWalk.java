package io.paddock.server.toolkit;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.PrimitiveIterator;
import java.util.Set;

/**
 * Walks a tree depth-first, and visits children in the order in which ZooKeeper's tools print them. That is the order
 * of ZooKeeper's hash table, which depends on the names and on their order in the snapshot. So this class builds the
 * same table, for one znode at a time. Used by one thread.
 */
final class TreeWalk {

    /** Receives each znode of the walk. */
    interface Visitor {
        /** Answers whether to go on to its children. */
        boolean enter(int node, String path, int level) throws IOException;

        /** Behind its children, if it has any and they were visited. */
        default void leave(int node) throws IOException {}
    }

    /** The table with which the original begins. */
    private static final int FIRST_CAPACITY = 8;

    private final Hierarchy tree;

    TreeWalk(Hierarchy tree) {
        this.tree = tree;
    }

    /** A znode whose children are being visited. */
    private record Open(int node, String pathBefore, PrimitiveIterator.OfInt children) {}

    /** @param path of the first znode, as it shall be shown */
    void from(int first, String path, Visitor visitor) throws IOException {
        Deque<Open> open = new ArrayDeque<>();
        if (visitor.enter(first, path, 0) && tree.hasChildren(first)) {
            open.push(open(first, path));
        }
        while (!open.isEmpty()) {
            Open parent = open.element();
            if (!parent.children.hasNext()) {
                open.pop();
                visitor.leave(parent.node);
                continue;
            }
            int child = parent.children.nextInt();
            String childPath = parent.pathBefore + tree.name(child);
            if (visitor.enter(child, childPath, open.size()) && tree.hasChildren(child)) {
                open.push(open(child, childPath));
            }
        }
    }

    private Open open(int node, String path) {
        Set<Child> table = new HashSet<>(FIRST_CAPACITY);
        tree.forEachChild(node, child -> table.add(new Child(child)));
        int[] children = table.stream().mapToInt(child -> child.node).toArray();
        return new Open(
                node,
                path.equals("/") ? path : path + "/",
                Arrays.stream(children).iterator());
    }

    /** Takes the place of its name in a hash table, in a fraction of the name's heap. */
    private final class Child implements Comparable<Child> {
        private final int node;
        private final int nameHash;

        Child(int node) {
            this.node = node;
            this.nameHash = tree.name(node).hashCode();
        }

        @Override
        public int hashCode() {
            return nameHash;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Child child && child.node == node;
        }

        /** The table orders names with equal hashes this way. */
        @Override
        public int compareTo(Child other) {
            return tree.name(node).compareTo(tree.name(other.node));
        }
    }
}
