package io.paddock.server.tree;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.common.wire.WireOutput;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;

/**
 * Read access to znodes, either in the live {@link Tree} under the tree lock, or in a frozen {@link Image} without the lock. Each znode is
 * identified by a number, which {@link #find} returns. The number of a deleted znode is reused.
 */
public abstract sealed class TreeView permits Tree, TreeView.Image {

    /** The result of {@link #find} for a znode that does not exist. */
    public static final int NONE = -1;

    final Znodes znodes;

    TreeView(Znodes znodes) {
        this.znodes = znodes;
    }

    /** Returns the number of the znode with this path, or {@link #NONE}. The empty path and {@code "/"} name the root. */
    public abstract int find(Path path);

    /** Returns the znode's ACL, which is never null. Equal ACLs are the same object. */
    public abstract List<Acl> acl(int n);

    /** Freezes the children of a znode without visiting them. Any thread that may read this view may call this. */
    public abstract ChildrenCapture captureChildren(int n);

    /** Returns the number of bytes that {@link #writeChildren} writes, without visiting the children. */
    public abstract long childrenBytes(int n);

    /** Number of znodes below this one, at any depth. */
    public abstract int descendants(int n);

    /** Number of znodes, the root included. */
    public abstract int size();

    /** Returns the zxid of the last transaction that was applied completely. */
    public abstract long lastZxid();

    /** The estimated heap of the znodes, ACLs, quotas and sessions; see {@link Footprint}. */
    public abstract long heapBytes();

    /** Returns true if {@code n}, which may be {@link #NONE}, still refers to the znode that was created at this czxid. */
    public boolean isStill(int n, long czxid) {
        return isInUse(n) && czxid(n) == czxid;
    }

    /** Returns true if {@code n}, the number of a current or former znode, refers to any znode now. */
    public boolean isInUse(int n) {
        return n != NONE && znodes.packed(n) != null;
    }

    public long czxid(int n) {
        return Znode.czxid(znodes.packed(n));
    }

    public long mzxid(int n) {
        return Znode.mzxid(znodes.packed(n));
    }

    public long pzxid(int n) {
        return znodes.pzxid(n);
    }

    /** Returns the creation time in ms since the epoch. */
    public long ctime(int n) {
        return Znode.ctime(znodes.packed(n));
    }

    /** Returns the modification time in ms since the epoch. */
    public long mtime(int n) {
        return Znode.mtime(znodes.packed(n));
    }

    public int version(int n) {
        return Znode.version(znodes.packed(n));
    }

    /** Returns the persisted cversion, which is the number of children ever created. */
    public int cversion(int n) {
        return znodes.cversion(n);
    }

    public int aversion(int n) {
        return Znode.aversion(znodes.packed(n));
    }

    public int childCount(int n) {
        return znodes.childCount(n);
    }

    /** Returns the length of the data in bytes, or 0 if the data is null. */
    public int dataLength(int n) {
        return Znode.dataLength(znodes.packed(n));
    }

    /** Returns the persisted owner, which also encodes containers and TTL znodes; see {@link EphemeralOwner}. */
    public long owner(int n) {
        return Znode.owner(znodes.packed(n));
    }

    /** Returns the number of the parent. The root is its own parent. */
    public int parent(int n) {
        return znodes.parent(n);
    }

    /** Returns a copy of the data, or null if the data is null. */
    public byte[] data(int n) {
        byte[] packed = znodes.packed(n);
        return Znode.hasData(packed) ? Arrays.copyOfRange(packed, Znode.dataFrom(packed), packed.length) : null;
    }

    /** Returns the stat as clients see it. */
    public Stat stat(int n) {
        byte[] packed = znodes.packed(n);
        return new Stat(
                Znode.czxid(packed),
                Znode.mzxid(packed),
                Znode.ctime(packed),
                Znode.mtime(packed),
                Znode.version(packed),
                visibleCversion(n),
                Znode.aversion(packed),
                EphemeralOwner.visible(Znode.owner(packed)),
                Znode.dataLength(packed),
                znodes.childCount(n),
                znodes.pzxid(n));
    }

    public StatPersisted persisted(int n) {
        return znodes.persisted(n);
    }

    /** Writes the encoded form of {@link #stat}. */
    public void writeStat(int n, WireOutput out) {
        byte[] packed = znodes.packed(n);
        out.int64(Znode.czxid(packed)).int64(Znode.mzxid(packed));
        out.int64(Znode.ctime(packed)).int64(Znode.mtime(packed));
        out.int32(Znode.version(packed)).int32(visibleCversion(n)).int32(Znode.aversion(packed));
        out.int64(EphemeralOwner.visible(Znode.owner(packed)));
        out.int32(Znode.dataLength(packed)).int32(znodes.childCount(n));
        out.int64(znodes.pzxid(n));
    }

    /** Writes the data as a buffer, with its length; -1 for null. */
    public void writeData(int n, WireOutput out) {
        Znodes.writeData(znodes.packed(n), out);
    }

    /**
     * Returns the data, which must not be null, without copying it. The bytes never change, even after the tree lock is released. Needs
     * only read access to the tree.
     */
    public Slice lendData(int n) {
        return Znode.lendData(znodes.packed(n));
    }

    /** Writes the names of the children as a vector of strings, in order of creation. */
    public void writeChildren(int n, WireOutput out) {
        out.int32(znodes.childCount(n));
        for (int child = znodes.firstChild(n); child != NONE; child = znodes.nextSibling(child)) {
            byte[] packed = znodes.packed(child);
            out.buffer(packed, Znode.nameFrom(packed), Znode.nameLength(packed));
        }
    }

    /** Returns the most recently added child, or {@link #NONE} if there are no children. */
    public int lastChild(int n) {
        return znodes.lastChild(n);
    }

    /** Passes the number of each child to the consumer, in order of creation. The tree must not change meanwhile. */
    public void forEachChild(int n, IntConsumer child) {
        for (int at = znodes.firstChild(n); at != NONE; at = znodes.nextSibling(at)) {
            child.accept(at);
        }
    }

    public ChildCursor newChildCursor() {
        return new ChildCursor(znodes);
    }

    public Path path(int n) {
        return znodes.path(n);
    }

    private int visibleCversion(int n) {
        return 2 * znodes.cversion(n) - znodes.childCount(n);
    }

    /**
     * A frozen view of the tree, for a read that would hold the tree lock for too long. The path index and the per-parent totals
     * (descendants and name bytes) are not frozen. So {@link #find}, {@link #childrenBytes} and {@link #descendants} support only the paths
     * that were given to {@link Tree#captureFor}.
     *
     * <p>Owned by the thread that captured it, which must close it.
     */
    public static final class Image extends TreeView implements AutoCloseable {

        private record Totals(long childrenBytes, int descendants) {}

        private final Generations.Image generation;
        private final AclTable.Frozen acls;
        private final Map<Path, Integer> numbers = new HashMap<>();

        /** Has entries only for znodes that have children. */
        private final Map<Integer, Totals> totals = new HashMap<>();

        private final int size;
        private final long lastZxid;
        private final long heapBytes;

        /** The reference count: 1 for the owner, plus 1 for each open {@link ChildrenCapture}. */
        private int users = 1;

        Image(Tree tree, Generations.Image generation, List<Path> paths) {
            super(tree.znodes.frozen());
            this.generation = generation;
            this.acls = tree.acls().frozen();
            this.size = tree.size();
            this.lastZxid = tree.lastZxid();
            this.heapBytes = tree.heapBytes();
            for (Path path : paths) {
                int n = numbers.computeIfAbsent(path, tree::find);
                if (n != NONE && tree.childCount(n) > 0) {
                    totals.put(n, new Totals(tree.childrenBytes(n), tree.descendants(n)));
                }
            }
        }

        @Override
        public int find(Path path) {
            return Objects.requireNonNull(numbers.get(path), "the image was not taken for this path");
        }

        @Override
        public List<Acl> acl(int n) {
            int id = Znode.aclId(znodes.packed(n));
            return id == AclTable.OPEN ? Acl.OPEN : acls.list(id);
        }

        @Override
        public ChildrenCapture captureChildren(int n) {
            users++;
            return new ChildrenCapture(this::close, znodes, n, childrenBytes(n));
        }

        @Override
        public long childrenBytes(int n) {
            return childCount(n) == 0 ? Integer.BYTES : totals.get(n).childrenBytes;
        }

        @Override
        public int descendants(int n) {
            return childCount(n) == 0 ? 0 : totals.get(n).descendants;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public long lastZxid() {
            return lastZxid;
        }

        @Override
        public long heapBytes() {
            return heapBytes;
        }

        /** Call once. Captured children stay valid until they are closed too. */
        @Override
        public void close() {
            if (--users == 0) {
                generation.close();
            }
        }
    }
}
