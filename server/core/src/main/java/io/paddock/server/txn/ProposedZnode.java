package io.paddock.server.txn;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.Stat;
import io.paddock.server.tree.EphemeralOwner;
import io.paddock.server.tree.NodeDigest;
import io.paddock.server.tree.Tree;
import java.util.List;

/**
 * A znode as it will be once all proposals are applied, with only the fields that request preparation and the digest
 * need. Each change is made on a {@link #copy}, so the previous state is intact if a multi is rolled back.
 */
final class ProposedZnode {

    /** The zxid of the transaction that produced this state; 0 if the state was read from the tree. */
    long changedBy;

    /** The key under which {@link ProposedTree} stores this state; null if the state was read from the tree. */
    Path path;

    boolean exists = true;
    long czxid;
    long mzxid;
    long pzxid;
    long ctime;
    long mtime;
    long owner;
    int version;
    int cversion;
    int aversion;
    int children;
    int dataLength;
    List<Acl> acl;

    /** The unsigned digest of the znode; meaningless if the znode is excluded from the tree's digest ({@link #leftOut}). */
    private int digest;

    private boolean leftOut;

    static ProposedZnode of(Tree tree, int node, Path path) {
        ProposedZnode znode = new ProposedZnode();
        znode.czxid = tree.czxid(node);
        znode.pzxid = tree.pzxid(node);
        znode.ctime = tree.ctime(node);
        znode.mzxid = tree.mzxid(node);
        znode.mtime = tree.mtime(node);
        znode.owner = tree.owner(node);
        znode.version = tree.version(node);
        znode.cversion = tree.cversion(node);
        znode.aversion = tree.aversion(node);
        znode.children = tree.childCount(node);
        znode.dataLength = tree.dataLength(node);
        znode.digest = tree.digest(node);
        znode.leftOut = NodeDigest.isLeftOut(path);
        znode.acl = tree.acl(node);
        return znode;
    }

    static ProposedZnode created(Path path, byte[] data, List<Acl> acl, long owner, long zxid, long timeMs) {
        ProposedZnode znode = new ProposedZnode();
        znode.czxid = zxid;
        znode.pzxid = zxid;
        znode.ctime = timeMs;
        znode.owner = owner;
        znode.leftOut = NodeDigest.isLeftOut(path);
        znode.setData(path, data, zxid, timeMs);
        znode.acl = acl;
        return znode;
    }

    static ProposedZnode deleted() {
        ProposedZnode znode = new ProposedZnode();
        znode.exists = false;
        return znode;
    }

    ProposedZnode withData(Path path, byte[] data, long zxid, long timeMs) {
        return withData(path, data, nextVersion(version), zxid, timeMs);
    }

    ProposedZnode withData(Path path, byte[] data, int newVersion, long zxid, long timeMs) {
        ProposedZnode changed = copy();
        changed.version = newVersion;
        changed.setData(path, data, zxid, timeMs);
        return changed;
    }

    ProposedZnode withAcl(List<Acl> newAcl) {
        ProposedZnode changed = copy();
        changed.aversion = nextVersion(aversion);
        changed.acl = newAcl;
        changed.digest ^= NodeDigest.ofAversionChange(aversion ^ changed.aversion);
        return changed;
    }

    /**
     * Returns the next version. Skips -1, which means "any version" in a request. The transaction carries the result, so every server
     * stores the same value.
     */
    private static int nextVersion(int version) {
        return version == -2 ? 0 : version + 1;
    }

    ProposedZnode withChildCreated(int newCversion, long zxid) {
        return withChildStats(children + 1, newCversion, zxid);
    }

    ProposedZnode withChildDeleted(long zxid) {
        return withChildStats(children - 1, cversion, Math.max(pzxid, zxid));
    }

    private ProposedZnode withChildStats(int newChildren, int newCversion, long newPzxid) {
        ProposedZnode changed = copy();
        changed.children = newChildren;
        changed.cversion = newCversion;
        changed.pzxid = newPzxid;
        changed.digest ^= NodeDigest.ofFamilyChange(cversion ^ newCversion, pzxid ^ newPzxid);
        return changed;
    }

    private void setData(Path path, byte[] data, long zxid, long timeMs) {
        mzxid = zxid;
        mtime = timeMs;
        dataLength = data == null ? 0 : data.length;
        int prefixCrc = NodeDigest.prefix(path.utf8(), data);
        digest = (int) NodeDigest.of(prefixCrc, czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, owner);
    }

    private ProposedZnode copy() {
        ProposedZnode znode = new ProposedZnode();
        znode.exists = exists;
        znode.czxid = czxid;
        znode.pzxid = pzxid;
        znode.ctime = ctime;
        znode.mzxid = mzxid;
        znode.mtime = mtime;
        znode.owner = owner;
        znode.version = version;
        znode.cversion = cversion;
        znode.aversion = aversion;
        znode.children = children;
        znode.dataLength = dataLength;
        znode.digest = digest;
        znode.leftOut = leftOut;
        znode.acl = acl;
        return znode;
    }

    /** Returns the stat that {@link Tree#stat} will return once the change is applied. */
    Stat stat() {
        return new Stat(
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                2 * cversion - children,
                aversion,
                EphemeralOwner.visible(owner),
                dataLength,
                children,
                pzxid);
    }

    /** Returns this znode's contribution to the digest of the tree. */
    long digest() {
        return exists && !leftOut ? Integer.toUnsignedLong(digest) : 0;
    }
}
