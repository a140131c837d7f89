package io.paddock.server.tree;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Changes the znodes of a {@link Tree}, and updates all derived state: the path index, the ACL table, the znodes of each owner (sessions,
 * containers and TTL), the quotas, and the totals (size, data size and digest). Each change is documented at the {@link Tree} method of the
 * same name.
 *
 * <p>Owned by the replica thread. Other threads may read only the totals, under the tree lock.
 */
final class TreeWriter {

    private static final byte[] NO_DATA = {};

    private final Znodes znodes;
    private final PathIndex index;
    private final AclTable acls;
    private final Owned owned;
    private final Quotas quotas;

    private int size;
    private long digest;
    private long dataSize;

    /** The znode that is being written. */
    private final Znode znode = new Znode();

    /** The path of the znode that is being deleted. */
    private byte[] scratch = new byte[128];

    /** Caches the most recently found parent, which the next operation often needs too; {@link Znodes#NONE} after its deletion. */
    private int lastParent = Znodes.NONE;

    /** The first {@link #lastParentLength} bytes are the path of {@link #lastParent}. */
    private byte[] lastParentPath = NO_DATA;

    private int lastParentLength;

    /** Adds an empty root znode to the given structures, which must be empty. */
    TreeWriter(Znodes znodes, PathIndex index, AclTable acls, Owned owned, StatPersisted rootStat) {
        this.znodes = znodes;
        this.index = index;
        this.acls = acls;
        this.owned = owned;
        this.quotas = new Quotas(znodes, index, this::setText);
        load(NO_DATA, Acl.OPEN, rootStat);
        znode.name(NO_DATA, 0, 0);
        int rootDigest = znode.digest(NO_DATA, 0, 0, 0, znode.czxid);
        onAdded(znodes.add(Znodes.ROOT, znode.pack(), rootDigest), znode.owner, rootDigest, 1);
    }

    Quotas quotas() {
        return quotas;
    }

    int size() {
        return size;
    }

    long digest() {
        return digest;
    }

    long dataSize() {
        return dataSize;
    }

    /** Returns the parent of a path, or {@link Znodes#NONE} if the parent does not exist or the path has no slash or ends with one. */
    int parentOf(Path path) {
        return parentOf(path.utf8(), path.lastSlash());
    }

    private int parentOf(byte[] path, int slash) {
        if (slash < 0 || slash == path.length - 1) {
            return Znodes.NONE;
        } else if (slash == 0) {
            return Znodes.ROOT;
        }
        if (lastParent == Znodes.NONE || !Arrays.equals(path, 0, slash, lastParentPath, 0, lastParentLength)) {
            lastParent = index.find(index.hash(path, 0, slash), path, slash);
            lastParentPath = path;
            lastParentLength = slash;
        }
        return lastParent;
    }

    int tryCreate(Path path, Slice data, List<Acl> acl, long owner, int parentCVersion, long zxid, long timeMs) {
        byte[] utf8 = path.utf8();
        int slash = path.lastSlash();
        int parent = parentOf(utf8, slash);
        long hash = index.hash(utf8, 0, utf8.length);
        if (parent == Znodes.NONE || index.find(hash, utf8, utf8.length) != Znodes.NONE) {
            return Znodes.NONE;
        }
        raiseParent(parent, parentCVersion, zxid);
        znode.data(data.in(), data.from(), data.length());
        znode.born(acls.acquire(acl), owner, zxid, timeMs);
        return add(parent, utf8, slash, hash);
    }

    int create(
            int parent, Path path, byte[] data, List<Acl> acl, long owner, int parentCVersion, long zxid, long timeMs) {
        raiseParent(parent, parentCVersion, zxid);
        znode.data(data);
        znode.born(acls.acquire(acl), owner, zxid, timeMs);
        return add(parent, path.utf8(), path.lastSlash(), index.hash(path.utf8(), 0, path.length()));
    }

    void raiseParent(int parent, int parentCVersion, long zxid) {
        int cversion = znodes.cversion(parent);
        int raised = parentCVersion == -1 ? cversion + 1 : parentCVersion;
        if (raised - cversion > 0) {
            setCversionAndPzxid(parent, raised, zxid);
        }
    }

    void raisePzxid(int n, long zxid) {
        if (zxid > znodes.pzxid(n)) {
            setCversionAndPzxid(n, znodes.cversion(n), zxid);
        }
    }

    void delete(int n, long zxid) {
        int length = loadPath(n);
        byte[] packed = znodes.packed(n);
        int parent = znodes.parent(n);
        quotas.onDeleted(n, scratch, length);
        owned.remove(Znode.owner(packed), n);
        acls.release(Znode.aclId(packed));
        digest -= Integer.toUnsignedLong(znodes.digest(n));
        dataSize -= length + Znode.dataLength(packed);
        index.remove(index.hash(scratch, 0, length), n);
        znodes.remove(n);
        size--;
        if (n == lastParent) {
            lastParent = Znodes.NONE;
        }
        raisePzxid(parent, zxid);
    }

    void setData(int n, Path path, Slice data, int version, long zxid, long timeMs) {
        int nodeDigest = digestOfSet(n, path, data, version, zxid, timeMs);
        byte[] packed = znodes.packed(n);
        int oldLength = Znode.dataLength(packed);
        if (!znodes.mayOverwrite(n) || !Znode.tryOverwrite(packed, data, version, zxid, timeMs)) {
            znode.unpack(packed);
            znode.data(data.in(), data.from(), data.length());
            znode.version = version;
            znode.mzxid = zxid;
            znode.mtime = timeMs;
            znodes.replace(n, znode.pack());
        }
        setDigest(n, nodeDigest);
        dataSize += data.length() - oldLength;
        quotas.onData(n, path.utf8(), n == Znodes.ROOT ? 0 : path.length(), oldLength);
    }

    /** Returns the digest that the znode has after {@link #setData} with these arguments. */
    private int digestOfSet(int n, Path path, Slice data, int version, long zxid, long timeMs) {
        byte[] packed = znodes.packed(n);
        if (Znode.isLeftOut(packed)) {
            return 0;
        }
        int prefixCrc = NodeDigest.prefix(
                path.utf8(), 0, n == Znodes.ROOT ? 0 : path.length(), data.in(), data.from(), data.length());
        return (int) NodeDigest.of(
                prefixCrc,
                Znode.czxid(packed),
                zxid,
                znodes.pzxid(n),
                Znode.ctime(packed),
                timeMs,
                version,
                znodes.cversion(n),
                Znode.aversion(packed),
                Znode.owner(packed));
    }

    void makeNewest(int n, long czxid, long ctime) {
        znode.unpack(znodes.packed(n));
        znode.czxid = czxid;
        znode.ctime = ctime;
        znodes.replace(n, znode.pack());
        znodes.moveToEnd(n);
    }

    void setAcl(int n, List<Acl> acl, int aversion) {
        byte[] packed = znodes.packed(n);
        int aclId = acls.acquire(acl);
        acls.release(Znode.aclId(packed));
        flipDigest(n, NodeDigest.ofAversionChange(Znode.aversion(packed) ^ aversion));
        if (!znodes.mayOverwrite(n) || !Znode.tryOverwriteAcl(packed, aclId, aversion)) {
            znode.unpack(packed);
            znode.aclId = aclId;
            znode.aversion = aversion;
            znodes.replace(n, znode.pack());
        }
    }

    void restore(Path path, byte[] data, List<Acl> acl, StatPersisted stat) {
        int n = path.isRoot() ? restoreRoot(data, acl, stat) : restoreChild(path, data, acl, stat);
        if (stat.cversion() != znodes.cversion(n) || stat.pzxid() != znodes.pzxid(n)) {
            setCversionAndPzxid(n, stat.cversion(), stat.pzxid());
        }
    }

    private int restoreChild(Path path, byte[] data, List<Acl> acl, StatPersisted stat) {
        int parent = parentOf(path);
        if (parent == Znodes.NONE) {
            throw new IllegalArgumentException("the parent of " + path + " is missing");
        }
        long hash = index.hash(path.utf8(), 0, path.length());
        if (index.find(hash, path.utf8(), path.length()) != Znodes.NONE) {
            throw new IllegalArgumentException(path + " already exists");
        }
        load(data, acl, stat);
        return add(parent, path.utf8(), path.lastSlash(), hash);
    }

    private int restoreRoot(byte[] data, List<Acl> acl, StatPersisted stat) {
        if (size > 1) {
            throw new IllegalArgumentException("the root already exists");
        }
        byte[] emptyRoot = znodes.packed(Znodes.ROOT);
        owned.remove(Znode.owner(emptyRoot), Znodes.ROOT);
        acls.release(Znode.aclId(emptyRoot));
        load(data, acl, stat);
        znode.name(NO_DATA, 0, 0);
        znode.leftOut = false;
        znodes.replace(Znodes.ROOT, znode.pack());
        znode.data(data); // The digest needs the data, and the pzxid of the new root.
        setDigest(Znodes.ROOT, znode.digest(NO_DATA, 0, 0, znodes.cversion(Znodes.ROOT), znodes.pzxid(Znodes.ROOT)));
        owned.add(znode.owner, Znodes.ROOT);
        dataSize += znode.dataLength - Znode.dataLength(emptyRoot);
        return Znodes.ROOT;
    }

    /**
     * Updates the owners and totals for a znode that this class or a {@link TreeLoader} has added. {@code bytes} is the length of its path
     * plus its data.
     */
    void onAdded(int n, long owner, int nodeDigest, int bytes) {
        owned.add(owner, n);
        size++;
        digest += Integer.toUnsignedLong(nodeDigest);
        dataSize += bytes;
    }

    /** Adds {@link #znode} to the tree as a child of this parent. The caller has set all fields except the name. */
    private int add(int parent, byte[] path, int slash, long hash) {
        znode.name(path, slash + 1, path.length - slash - 1);
        znode.leftOut = NodeDigest.isLeftOut(path);
        int nodeDigest = znode.digest(path, 0, path.length, 0, znode.czxid);
        int n = znodes.add(parent, znode.pack(), nodeDigest);
        index.add(hash, n);
        onAdded(n, znode.owner, nodeDigest, path.length + znode.dataLength);
        quotas.onCreated(n, path, path.length);
        return n;
    }

    private void setCversionAndPzxid(int n, int cversion, long pzxid) {
        flipDigest(n, znodes.family(n, cversion, pzxid));
    }

    private void flipDigest(int n, int bits) {
        if (!Znode.isLeftOut(znodes.packed(n))) {
            setDigest(n, znodes.digest(n) ^ bits);
        }
    }

    private void setDigest(int n, int nodeDigest) {
        digest += Integer.toUnsignedLong(nodeDigest) - Integer.toUnsignedLong(znodes.digest(n));
        znodes.digest(n, nodeDigest);
    }

    /** Puts the path of the znode into {@link #scratch}; returns its length. */
    private int loadPath(int n) {
        int length = znodes.pathLength(n);
        if (length > scratch.length) {
            scratch = new byte[2 * length];
        }
        znodes.writePath(n, length, scratch);
        return length;
    }

    /** Loads the data, the ACL and the stat into {@link #znode}. */
    private void load(byte[] data, List<Acl> acl, StatPersisted stat) {
        znode.data(data);
        znode.aclId = acls.acquire(acl);
        znode.owner = stat.ephemeralOwner();
        znode.czxid = stat.czxid();
        znode.mzxid = stat.mzxid();
        znode.ctime = stat.ctime();
        znode.mtime = stat.mtime();
        znode.version = stat.version();
        znode.aversion = stat.aversion();
    }

    /** Replaces the data of a znode below {@code /zookeeper/}, without changing its stat or digest. */
    private void setText(byte[] text, int n) {
        znode.unpack(znodes.packed(n));
        dataSize += text.length - znode.dataLength;
        znode.data(text);
        znodes.replace(n, znode.pack());
    }
}
