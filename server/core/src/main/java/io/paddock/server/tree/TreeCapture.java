package io.paddock.server.tree;

import io.paddock.common.Acl;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.space.HeapRegions;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The exact image of a {@link Tree} at the moment of {@link Tree#capture()}. Any thread may read it, or one alone behind {@link #readOnce}, without
 * the gate, while the tree goes on changing. Whoever took it closes it; until then each change of the tree costs a copy
 * of the chunk it touches, once per chunk, and what it replaces stays in the heap: see {@link #readOnce}.
 */
public final class TreeCapture implements AutoCloseable {

    /** Znodes that are shorter on average are not worth a reference of their own, unless the heap is short of room for them. */
    private static final int FORGOTTEN_BYTES_MIN = 1 << 10;

    /** Of what may be kept, the part that is no reason to hurry. */
    private static final int ROOM_PARTS_AT_EASE = 8;

    private static final int PIECE_BYTES = 1 << 20;

    /** The tree has changed so much that the heap cannot hold this image beside it. */
    public static final class Outgrown extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Outgrown(long keptBytes) {
            super((keptBytes >> 20)
                    + " MB of znodes changed during the snapshot, and the heap is too full to keep more old"
                    + " versions");
        }
    }

    /** Is shown every znode of the capture, parents before their children. */
    public interface NodeVisitor {

        /**
         * One znode. The arrays are the capture's own: valid for the call, not to be changed.
         *
         * @param path holds the UTF-8 path in its first {@code pathLength} bytes; the root has length 0
         * @param data holds the data in {@code dataLength} bytes from {@code dataFrom}
         * @param dataLength -1 if the data is null
         * @param aclId key in {@link TreeCapture#acls()}, or -1 for the open list
         */
        void node(
                byte[] path, int pathLength, byte[] data, int dataFrom, int dataLength, long aclId, StatPersisted stat);
    }

    private final Generations.Image image;
    private final Znodes znodes;
    private final AclTable.Frozen acls;
    private final long[] sessionIds;
    private final int[] sessionTimeouts;
    private final int size;
    private final long zxid;
    private final long digest;
    private final long packedBytes;
    private final long heapBytes;

    // Of the one reader, behind readOnce.

    private long keptBytesMax = Long.MAX_VALUE;
    private boolean forgets;

    /**
     * The znodes that the reader has passed, if it may have to let go of them later; else null. Letting go needs a copy of every reference to a znode.
     * In a large tree that copy prolongs garbage collections, so it is made only when replaced znodes begin to fill the heap.
     */
    private BitSet passed;

    /** Takes the image in time that depends on the number of chunks, sessions and ACL lists only. */
    TreeCapture(
            Generations.Image image,
            Znodes znodes,
            AclTable.Frozen acls,
            Map<Long, Integer> sessions,
            int size,
            long zxid,
            long digest,
            long packedBytes,
            long heapBytes) {
        this.packedBytes = packedBytes;
        this.heapBytes = heapBytes;
        this.image = image;
        this.znodes = znodes;
        this.acls = acls;
        this.size = size;
        this.zxid = zxid;
        this.digest = digest;
        sessionIds = new long[sessions.size()];
        sessionTimeouts = new int[sessions.size()];
        int i = 0;
        for (Map.Entry<Long, Integer> session : sessions.entrySet()) {
            sessionIds[i] = session.getKey();
            sessionTimeouts[i++] = session.getValue();
        }
    }

    /** Last zxid of the tree. */
    public long zxid() {
        return zxid;
    }

    public long digest() {
        return digest;
    }

    /** Number of znodes, the root included. */
    public int size() {
        return size;
    }

    /** Session id to timeout in ms, in order of creation. */
    public Map<Long, Integer> sessions() {
        Map<Long, Integer> sessions = new LinkedHashMap<>();
        for (int i = 0; i < sessionIds.length; i++) {
            sessions.put(sessionIds[i], sessionTimeouts[i]);
        }
        return Collections.unmodifiableMap(sessions);
    }

    /** The ACL table, by ascending id. The open list of id -1 is not in it. */
    public Map<Long, List<Acl>> acls() {
        return Collections.unmodifiableMap(acls.toMap());
    }

    /**
     * The calling thread is going to walk over the znodes once, and nobody else. It then lets go of long ones that it has passed, and ends
     * with {@link Outgrown} rather than let the tree and this image exceed {@code bytesMax}. The image may always keep {@code keptBytesMin},
     * and one znode of any size.
     */
    public void readOnce(long bytesMax, long keptBytesMin) {
        long freeBytes = bytesMax - heapBytes;
        keptBytesMax = Math.max(freeBytes, keptBytesMin);
        if (packedBytes / size >= FORGOTTEN_BYTES_MIN) {
            beginForgetting();
        } else if (packedBytes > keptBytesMax) {
            passed = new BitSet();
        }
    }

    private void beginForgetting() {
        forgets = true;
        znodes.allowForgetting();
    }

    private void forgetPassedIfShort() {
        if (passed != null && keptBytes() > keptBytesMax / ROOM_PARTS_AT_EASE) {
            beginForgetting();
            passed.stream().forEach(this::forget);
            passed = null;
        }
    }

    private void forget(int n) {
        image.onForgotten(HeapRegions.bytesOfArray(znodes.packed(n).length));
        znodes.forget(n);
    }

    /** What stays in the heap for this image alone, at most. For its reader. */
    public long keptBytes() {
        return image.keptBytes();
    }

    /** Shows every znode to the visitor, in pre-order; siblings in order of creation. */
    public void forEach(NodeVisitor visitor) {
        walk((n, path, length) -> show(n, path, length, visitor));
    }

    /**
     * Writes every znode as a snapshot has it, in that order. Makes no object for a znode: the collections of a million would stop clients.
     *
     * @param written called after each znode, and between the pieces of long data; it may empty the output
     */
    public void writeNodes(WireOutput out, Runnable written) {
        walk((n, path, length) -> {
            writeData(znodes.packed(n), out.buffer(path, 0, length), written);
            znodes.writePersisted(n, out);
            written.run();
        });
    }

    /** Long data passes in pieces, because the memory budget has no share for a copy of it. */
    private static void writeData(byte[] packed, WireOutput out, Runnable written) {
        if (!Znode.hasData(packed)) {
            out.buffer(null);
            return;
        }
        int from = Znode.dataFrom(packed);
        int end = from + Znode.dataLength(packed);
        out.int32(end - from);
        for (; end - from > PIECE_BYTES; from += PIECE_BYTES) {
            out.raw(packed, from, PIECE_BYTES);
            written.run();
        }
        out.raw(packed, from, end - from);
    }

    /** Walks over all znodes, and returns the subtrees that take the most heap. See {@link SubtreeSizes}. */
    public List<Subtree> largestSubtrees() {
        SubtreeSizes sizes =
                new SubtreeSizes(znodes, acls, heapBytes - (long) sessionIds.length * Footprint.SESSION_BYTES);
        walk(sizes);
        return sizes.largestFirst();
    }

    interface Step {
        void at(int n, byte[] path, int length);

        default void afterDescendants(byte[] path, int length) {}
    }

    private void walk(Step step) {
        byte[] path = new byte[256];
        int length = 0;
        int n = Znodes.ROOT;
        step.at(n, path, length);
        while (true) {
            int next = znodes.firstChild(n);
            while (next == Znodes.NONE && n != Znodes.ROOT) {
                step.afterDescendants(path, length);
                length -= 1 + Znode.nameLength(znodes.packed(n));
                leave(n);
                next = znodes.nextSibling(n);
                n = znodes.parent(n);
            }
            if (next == Znodes.NONE) {
                step.afterDescendants(path, length);
                return;
            }
            n = next;
            byte[] packed = znodes.packed(n);
            int nameLength = Znode.nameLength(packed);
            if (path.length < length + 1 + nameLength) {
                path = Arrays.copyOf(path, 2 * (length + 1 + nameLength));
            }
            path[length] = '/';
            System.arraycopy(packed, Znode.nameFrom(packed), path, length + 1, nameLength);
            length += 1 + nameLength;
            step.at(n, path, length);
        }
    }

    private void leave(int n) {
        if (forgets) {
            forget(n);
        } else if (passed != null) {
            passed.set(n);
        }
        requireRoom();
    }

    /** Whether it may be {@link Outgrown} unless its reader hurries. For that reader. */
    public boolean runsShortOfRoom() {
        forgetPassedIfShort();
        return packedBytes > keptBytesMax && keptBytes() > keptBytesMax / ROOM_PARTS_AT_EASE;
    }

    /** Throws {@link Outgrown} as the walk does. For its reader, while that waits. */
    public void requireRoom() {
        forgetPassedIfShort();
        if (packedBytes > keptBytesMax && keptBytes() - image.longestBytes() > keptBytesMax) {
            throw new Outgrown(keptBytes());
        }
    }

    private void show(int n, byte[] path, int length, NodeVisitor visitor) {
        byte[] packed = znodes.packed(n);
        int dataLength = Znode.hasData(packed) ? Znode.dataLength(packed) : -1;
        visitor.node(
                path, length, packed, Znode.dataFrom(packed), dataLength, Znode.aclId(packed), znodes.persisted(n));
    }

    /** Called by the reader when it is done: the tree need not keep the image any more. May be called again. */
    @Override
    public void close() {
        image.close();
    }
}
