package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.tree.Footprint;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Txn;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The heap that a history of transactions takes. It shares only the sizes in {@link Footprint} with the server, and none of its accounting. It assumes
 * that no two znodes have the same ACL, except for the open one.
 */
final class SpaceModel {

    /**
     * @param owner the session of an ephemeral znode; otherwise 0
     * @param parent whether it has ever had a child
     */
    record Znode(int dataBytes, List<Acl> acl, long owner, boolean container, int children, boolean parent) {
        boolean isOwned() {
            return owner != 0 || container;
        }

        private Znode withChildren(int count) {
            return new Znode(dataBytes, acl, owner, container, count, true);
        }
    }

    private final TreeMap<Path, Znode> znodes = new TreeMap<>();
    private final Set<Long> sessions = new HashSet<>();
    private long bytes;
    private long lateFreedBytes;
    private long lateAddedBytes;

    SpaceModel() {
        znodes.put(Path.ROOT, new Znode(0, Acl.OPEN, 0, false, 1, true));
        znodes.put(Path.of("/zookeeper"), new Znode(0, Acl.OPEN, 0, false, 2, true));
        znodes.put(Path.of("/zookeeper/config"), new Znode(0, Acl.OPEN, 0, false, 0, false));
        znodes.put(Path.of("/zookeeper/quota"), new Znode(0, Acl.OPEN, 0, false, 0, false));
        bytes = new Tree(0).heapBytes();
    }

    SpaceModel(SpaceModel original) {
        znodes.putAll(original.znodes);
        sessions.addAll(original.sessions);
        bytes = original.bytes;
        lateFreedBytes = original.lateFreedBytes;
        lateAddedBytes = original.lateAddedBytes;
    }

    long bytes() {
        return bytes;
    }

    /** The sum of all releases that a leader counts only when it applies them: ACLs, parent records, sessions and the configuration. */
    long lateFreedBytes() {
        return lateFreedBytes;
    }

    /** The same for the growth of the configuration. */
    long lateAddedBytes() {
        return lateAddedBytes;
    }

    int sessions() {
        return sessions.size();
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

    /** Without the ACL and the parent record. */
    long bytesOf(Path path) {
        Znode znode = znodes.get(path);
        return Footprint.ofZnode(path.length() - path.lastSlash() - 1, znode.dataBytes, znode.isOwned());
    }

    private static long bytesOf(List<Acl> acl) {
        return acl.equals(Acl.OPEN) ? 0 : Footprint.ofAcl(acl);
    }

    /** @param txn no multi and no failure */
    void apply(long sessionId, Txn txn) {
        if (txn instanceof Txn.Create create) {
            create(sessionId, create);
        } else if (txn instanceof Txn.SetData set) {
            setData(set);
        } else if (txn instanceof Txn.SetAcl set) {
            Znode old = znodes.get(set.path());
            znodes.put(
                    set.path(),
                    new Znode(old.dataBytes, set.acl(), old.owner, old.container, old.children, old.parent));
            bytes += bytesOf(set.acl());
            freeLate(bytesOf(old.acl));
        } else if (txn instanceof Txn.Delete delete) {
            delete(delete.path());
        } else if (txn instanceof Txn.CreateSession && sessions.add(sessionId)) {
            bytes += Footprint.SESSION_BYTES;
        } else if (txn instanceof Txn.CloseSession) {
            ephemerals(sessionId).forEach(this::delete);
            freeLate(sessions.remove(sessionId) ? Footprint.SESSION_BYTES : 0);
        }
    }

    private void create(long sessionId, Txn.Create create) {
        Path path = create.path();
        Znode parent = znodes.get(path.parent());
        boolean container = create.type() == OpCode.CREATE_CONTAINER;
        znodes.put(path.parent(), parent.withChildren(parent.children + 1));
        znodes.put(
                path,
                new Znode(create.data().length, create.acl(), create.ephemeral() ? sessionId : 0, container, 0, false));
        bytes += bytesOf(path) + bytesOf(create.acl()) + (parent.parent ? 0 : Footprint.PARENT_BYTES);
    }

    private void setData(Txn.SetData set) {
        Znode old = znodes.get(set.path());
        long before = bytesOf(set.path());
        znodes.put(
                set.path(), new Znode(set.data().length, old.acl, old.owner, old.container, old.children, old.parent));
        long growth = bytesOf(set.path()) - before;
        bytes += growth;
        if (set.type() == OpCode.RECONFIG) {
            lateAddedBytes += Math.max(0, growth);
            lateFreedBytes += Math.max(0, -growth);
        }
    }

    private void delete(Path path) {
        bytes -= bytesOf(path);
        Znode old = znodes.remove(path);
        freeLate(bytesOf(old.acl) + (old.parent ? Footprint.PARENT_BYTES : 0));
        Znode parent = znodes.get(path.parent());
        znodes.put(path.parent(), parent.withChildren(parent.children - 1));
    }

    private void freeLate(long freed) {
        bytes -= freed;
        lateFreedBytes += freed;
    }
}
