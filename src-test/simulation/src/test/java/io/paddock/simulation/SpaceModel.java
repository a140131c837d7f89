package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.tree.Footprint;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Txn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The heap that a history of transactions takes. It shares only the sizes in {@link Footprint} with the server, and none of its accounting. */
final class SpaceModel {

    /**
     * @param owner the session of an ephemeral znode; otherwise 0
     * @param type the operation that created the znode
     * @param parent whether it has ever had a child
     */
    record Znode(int dataBytes, List<Acl> acl, long owner, OpCode type, int children, boolean parent) {
        /** A TTL node is persistent. */
        boolean isPersistent() {
            return owner == 0 && type != OpCode.CREATE_CONTAINER;
        }

        private Znode withChildren(int count) {
            return new Znode(dataBytes, acl, owner, type, count, true);
        }
    }

    private final TreeMap<Path, Znode> znodes = new TreeMap<>();
    private final Map<List<Acl>, Integer> aclUses = new HashMap<>();
    private final Set<Long> sessions = new HashSet<>();
    private long znodeBytes;
    private long aclBytes;
    private long persistentBytes;
    private long turnoverBytes;

    SpaceModel() {
        put(Path.ROOT, new Znode(0, Acl.OPEN, 0, OpCode.CREATE, 1, true));
        put(Path.of("/zookeeper"), new Znode(0, Acl.OPEN, 0, OpCode.CREATE, 2, true));
        put(Path.of("/zookeeper/config"), new Znode(0, Acl.READ_ONLY, 0, OpCode.CREATE, 0, false));
        put(Path.of("/zookeeper/quota"), new Znode(0, Acl.OPEN, 0, OpCode.CREATE, 0, false));
        znodeBytes = new Tree(0).heapBytes() - aclBytes;
    }

    long bytes() {
        return znodeBytes + aclBytes + sessionBytes();
    }

    /** Without ACLs and sessions. */
    long znodeBytes() {
        return znodeBytes;
    }

    /** The names and data of the persistent znodes. */
    long persistentBytes() {
        return persistentBytes;
    }

    long sessionBytes() {
        return (long) sessions.size() * Footprint.SESSION_BYTES;
    }

    /** The sum of all bytes that were ever freed, and of all ACLs that were ever set. It bounds what a leader cannot know of transactions in flight. */
    long turnoverBytes() {
        return turnoverBytes;
    }

    /** Null if there is none. */
    Znode znode(Path path) {
        return znodes.get(path);
    }

    /** Each parent comes before its children. */
    Stream<Path> paths() {
        return znodes.keySet().stream();
    }

    List<Path> ephemerals(long sessionId) {
        return paths().filter(path -> znodes.get(path).owner == sessionId).toList();
    }

    /** Without the ACL, the parent record and a quota. */
    static long bytesOf(Path path, Znode znode) {
        return Footprint.ofZnode(path, znode.dataBytes, !znode.isPersistent() || znode.type == OpCode.CREATE_TTL);
    }

    /** @param txn no multi and no failure */
    void apply(long sessionId, Txn txn) {
        if (txn instanceof Txn.Create create) {
            long owner = create.ephemeral() ? sessionId : 0;
            addChildren(create.path().parent(), 1);
            int length = create.data() == null ? 0 : create.data().length;
            put(create.path(), new Znode(length, create.acl(), owner, create.type(), 0, false));
            turnoverBytes += Footprint.ofAcl(create.acl());
        } else if (txn instanceof Txn.SetData set) {
            Znode old = znodes.get(set.path());
            put(set.path(), new Znode(set.data().length, old.acl, old.owner, old.type, old.children, old.parent));
        } else if (txn instanceof Txn.SetAcl set) {
            Znode old = znodes.get(set.path());
            put(set.path(), new Znode(old.dataBytes, set.acl(), old.owner, old.type, old.children, old.parent));
            turnoverBytes += Footprint.ofAcl(set.acl());
        } else if (txn instanceof Txn.Delete delete) {
            delete(delete.path());
        } else if (txn instanceof Txn.CreateSession) {
            sessions.add(sessionId);
        } else if (txn instanceof Txn.CloseSession) {
            ephemerals(sessionId).forEach(this::delete);
            turnoverBytes += sessions.remove(sessionId) ? Footprint.SESSION_BYTES : 0;
        }
    }

    private void delete(Path path) {
        put(path, null);
        addChildren(path.parent(), -1);
    }

    private void addChildren(Path path, int count) {
        Znode parent = znodes.get(path);
        put(path, parent.withChildren(parent.children + count));
    }

    /** @param znode null deletes it */
    private void put(Path path, Znode znode) {
        long znodeBytesBefore = znodeBytes;
        count(path, znode, 1);
        long aclBytesWithBoth = aclBytes;
        count(path, znode == null ? znodes.remove(path) : znodes.put(path, znode), -1);
        turnoverBytes += Math.max(0, znodeBytesBefore - znodeBytes) + aclBytesWithBoth - aclBytes;
    }

    private void count(Path path, Znode znode, int sign) {
        if (znode == null) {
            return;
        }
        long bytes = bytesOf(path, znode);
        znodeBytes += sign * (bytes + Footprint.ofQuota(path) + (znode.parent ? Footprint.PARENT_BYTES : 0));
        persistentBytes += znode.isPersistent() ? sign * bytes : 0;
        if (aclUses.merge(znode.acl, sign, Integer::sum) == (sign > 0 ? 1 : 0)) {
            aclBytes += sign * Footprint.ofAcl(znode.acl);
        }
    }
}
