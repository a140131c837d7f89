package io.paddock.server.policy;

import io.paddock.common.Path;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A node in a trie of path components. A lookup takes a range of a path's bytes, and allocates nothing. Each node has two bit sets,
 * {@link #here} and {@link #below}. A {@link Policy} stores permissions in them, and {@link Observations} stores actions. Accessed by the
 * thread that owns the trie.
 */
final class PathNode {
    private static final PathNode[] NO_CHILDREN = new PathNode[1];

    /** The bits for this path. */
    int here;
    /** The bits for the paths below it. */
    int below;

    long countHere;
    long countBelow;

    private final byte[] name;
    /** A hash table with linear probing, at most half full. */
    private PathNode[] children = NO_CHILDREN;

    private int childCount;

    PathNode() {
        this(new byte[0]);
    }

    private PathNode(byte[] name) {
        this.name = name;
    }

    /**
     * Returns the index at which the last known component of the path ends. For a sequential create this excludes the last component, whose
     * name is not known yet. Returns 0 for a relative path.
     */
    static int knownEnd(Path path, boolean sequential) {
        if (path.isRoot() || path.utf8()[0] != '/') {
            return 0;
        }
        return sequential ? path.lastSlash() : path.length();
    }

    /** Returns true if a walk that stopped at this index has reached the znode itself. */
    static boolean isReached(Path path, boolean sequential, int index) {
        return !sequential && (index == path.length() || path.isRoot());
    }

    /** Returns the end of the component that follows this slash. */
    static int componentEnd(byte[] path, int slash) {
        int end = slash + 1;
        while (end < path.length && path[end] != '/') {
            end++;
        }
        return end;
    }

    /** Returns null if there is no such child. */
    PathNode child(byte[] path, int from, int to) {
        return childCount == 0 ? null : children[slot(path, from, to)];
    }

    PathNode addChild(byte[] path, int from, int to) {
        if (2 * ++childCount > children.length) {
            List<PathNode> present = children();
            children = new PathNode[2 * children.length];
            present.forEach(child -> children[slot(child.name, 0, child.name.length)] = child);
        }
        PathNode added = new PathNode(Arrays.copyOfRange(path, from, to));
        children[slot(path, from, to)] = added;
        return added;
    }

    private int slot(byte[] path, int from, int to) {
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + path[i];
        }
        int mask = children.length - 1;
        int slot = Integer.reverseBytes(hash * 0x9E3779B9) & mask;
        while (children[slot] != null
                && !Arrays.equals(children[slot].name, 0, children[slot].name.length, path, from, to)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    int childCount() {
        return childCount;
    }

    List<PathNode> children() {
        return Arrays.stream(children).filter(Objects::nonNull).toList();
    }

    String name() {
        return new String(name, StandardCharsets.UTF_8);
    }
}
