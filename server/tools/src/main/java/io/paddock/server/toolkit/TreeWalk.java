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
        /** Returns true to visit the znode's children. */
        boolean enter(int node, String path, int level) throws IOException;

        /** Called after the znode's children, if it has any and they were visited. */
        default void leave(int node) throws IOException {}
    }

    /** The initial capacity of ZooKeeper's set of children. */
    private static final int INITIAL_CAPACITY = 8;

    private final Hierarchy tree;

    TreeWalk(Hierarchy tree) {
        this.tree = tree;
    }

    /** A znode whose children are being visited. */
    private record Open(int node, String pathPrefix, PrimitiveIterator.OfInt children) {}

    /** @param path the path of the first znode, as it should be printed */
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
            String childPath = parent.pathPrefix + tree.name(child);
            if (visitor.enter(child, childPath, open.size()) && tree.hasChildren(child)) {
                open.push(open(child, childPath));
            }
        }
    }

    private Open open(int node, String path) {
        Set<Child> table = new HashSet<>(INITIAL_CAPACITY);
        tree.forEachChild(node, child -> table.add(new Child(child)));
        int[] children = table.stream().mapToInt(child -> child.node).toArray();
        return new Open(
                node,
                path.equals("/") ? path : path + "/",
                Arrays.stream(children).iterator());
    }

    /** Represents a child's name in the hash table, with much less heap than the name would need. */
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

        /** The hash table uses this order for names with equal hash codes. */
        @Override
        public int compareTo(Child other) {
            return tree.name(node).compareTo(tree.name(other.node));
        }
    }
}
