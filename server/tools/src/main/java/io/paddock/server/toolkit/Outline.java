package io.paddock.server.toolkit;

import io.paddock.server.storage.snapshot.SnapshotPaths;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The names of a snapshot's znodes and the size of each subtree, without data, stats or ACLs. A znode takes 20 bytes plus its name, so two outlines
 * usually take less heap than one tree.
 *
 * <p>Znodes are numbered in pre-order: the descendants of a znode follow it without a gap. Immutable once it has been read.
 */
final class Outline implements Hierarchy {

    static final int NONE = -1;

    /** Small chunks let the outline grow without copying everything, and avoid the 2 GB limit of a single array for all names. */
    private static final int CHUNK_ZNODES = 1024;

    private static final class Chunk {
        final int[] parents = new int[CHUNK_ZNODES];
        final int[] descendants = new int[CHUNK_ZNODES];
        final long[] bytes = new long[CHUNK_ZNODES];
        /** A name ends where the next one starts. */
        final int[] nameStarts = new int[CHUNK_ZNODES + 1];

        byte[] names = new byte[CHUNK_ZNODES];
    }

    /**
     * An open znode: the most recently read znode or one of its ancestors, which may still get more descendants. A child's descendant count
     * and data size are added to its parent only when the child is closed.
     */
    private record Open(int node, int pathLength) {}

    private final List<Chunk> chunks = new ArrayList<>();
    private final Deque<Open> open = new ArrayDeque<>();
    private int size;
    private String corruption;

    private Outline() {}

    /** Throws if the znodes cannot be read. */
    static Outline read(InputStream file, String name) throws IOException {
        Outline outline = new Outline();
        outline.corruption = SnapshotPaths.list(file, name, outline::add);
        outline.closeLongerThan(0);
        return outline;
    }

    private void add(byte[] bytes, int path, int pathLength, int dataBytes) {
        int name = pathLength;
        while (name > 0 && bytes[path + name - 1] != '/') {
            name--;
        }
        closeLongerThan(name - 1);
        int slot = slot(size);
        if (slot == 0) {
            chunks.add(new Chunk());
        }
        Chunk chunk = chunk(size);
        int nameEnd = chunk.nameStarts[slot] + pathLength - name;
        if (nameEnd > chunk.names.length) {
            chunk.names = Arrays.copyOf(chunk.names, Math.max(nameEnd, 2 * chunk.names.length));
        }
        System.arraycopy(bytes, path + name, chunk.names, chunk.nameStarts[slot], pathLength - name);
        if (slot == CHUNK_ZNODES - 1) {
            chunk.names = Arrays.copyOf(chunk.names, nameEnd);
        }
        chunk.nameStarts[slot + 1] = nameEnd;
        chunk.parents[slot] = open.isEmpty() ? NONE : open.element().node;
        chunk.bytes[slot] = dataBytes;
        open.push(new Open(size++, pathLength));
    }

    /** Closes the open znodes with longer paths, and adds each znode's descendant count and data size to its parent. */
    private void closeLongerThan(int pathLength) {
        while (!open.isEmpty() && open.element().pathLength > pathLength) {
            int node = open.pop().node;
            int parent = parent(node);
            chunk(parent).descendants[slot(parent)] += 1 + descendants(node);
            chunk(parent).bytes[slot(parent)] += bytes(node);
        }
    }

    private Chunk chunk(int node) {
        return chunks.get(node / CHUNK_ZNODES);
    }

    private static int slot(int node) {
        return node % CHUNK_ZNODES;
    }

    private int parent(int node) {
        return chunk(node).parents[slot(node)];
    }

    /** Returns a description of any corruption after the last znode, or null. */
    String damage() {
        return corruption;
    }

    int size() {
        return size;
    }

    /** Returns the number of descendants at all depths. */
    int descendants(int node) {
        return chunk(node).descendants[slot(node)];
    }

    /** Returns the length of the data of the znode and its descendants. */
    long bytes(int node) {
        return chunk(node).bytes[slot(node)];
    }

    @Override
    public String name(int node) {
        Chunk chunk = chunk(node);
        int from = chunk.nameStarts[slot(node)];
        return new String(chunk.names, from, chunk.nameStarts[slot(node) + 1] - from, StandardCharsets.UTF_8);
    }

    /** The path of the root is empty. */
    String path(int node) {
        Deque<String> names = new ArrayDeque<>();
        for (int at = node; at != NONE; at = parent(at)) {
            names.push(name(at));
        }
        return String.join("/", names);
    }

    @Override
    public boolean hasChildren(int node) {
        return descendants(node) > 0;
    }

    boolean hasGrandchildren(int node) {
        return childCount(node) < descendants(node);
    }

    int childCount(int node) {
        int count = 0;
        for (int child = node + 1; child < end(node); child = end(child)) {
            count++;
        }
        return count;
    }

    @Override
    public void forEachChild(int node, IntConsumer visitor) {
        for (int child = node + 1; child < end(node); child = end(child)) {
            visitor.accept(child);
        }
    }

    /** Returns the number of the first znode after this subtree. */
    private int end(int node) {
        return node + 1 + descendants(node);
    }

    /** Returns {@link #NONE} if there is no such znode. The empty path and "/" name the root. */
    int find(String path) {
        String[] names = path.equals("/") ? new String[] {""} : path.split("/", -1);
        int node = names[0].isEmpty() ? 0 : NONE;
        for (int i = 1; i < names.length && node != NONE; i++) {
            node = findChild(node, names[i]);
        }
        return node;
    }

    private int findChild(int node, String name) {
        for (int child = node + 1; child < end(node); child = end(child)) {
            if (name(child).equals(name)) {
                return child;
            }
        }
        return NONE;
    }
}
