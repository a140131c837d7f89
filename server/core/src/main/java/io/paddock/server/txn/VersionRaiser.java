package io.paddock.server.txn;

import static io.paddock.common.protocol.RaiseVersions.NUMBER_MAX;
import static io.paddock.common.protocol.RaiseVersions.isAbove;
import static io.paddock.server.txn.Refusal.require;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.common.protocol.RaiseVersions;
import io.paddock.server.tree.EphemeralOwner;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates {@link RaiseVersions} into a multi of ZooKeeper's transactions, which carry absolute version numbers. The client needs ADMIN,
 * and the permissions that it would need to reach the same versions with ordinary writes.
 *
 * <p>A helper of {@link Prepare}, which provides the session and permission checks. Owned by the replica thread.
 */
record VersionRaiser(Prepare prepare, ProposedTree proposed) {

    private static final Path RESERVED = Path.of("/zookeeper");

    Txn.Multi translate(RaiseVersions request, long zxid, long timeMs) {
        prepare.checkSession();
        Path path = Prepare.valid(request.path());
        int sequence = request.nextSequence();
        int version = request.dataVersion();
        List<Txn> elements = new ArrayList<>();
        if (sequence != 0 || version != 0) {
            require(!isAbove(sequence, NUMBER_MAX) && !isAbove(version, NUMBER_MAX), ErrorCode.BAD_ARGUMENTS);
            require(!RESERVED.isPrefixOf(path), ErrorCode.BAD_ARGUMENTS);
            ProposedZnode node = proposed.find(path);
            require(node != null, ErrorCode.NO_NODE);
            prepare.checkPermission(node.acl, Acl.ADMIN);
            if (isAbove(version, node.version)) {
                elements.add(raiseVersion(path, node, version, zxid, timeMs));
            }
            if (isAbove(sequence, node.cversion)) {
                elements.addAll(raiseSequence(path, proposed.find(path), sequence, zxid));
            }
        }
        return new Txn.Multi(elements.isEmpty() ? List.of(new Txn.Check(path, 0)) : List.copyOf(elements));
    }

    /**
     * Raises the data version by writing the same data again. The data is copied from the applied tree, so the request fails if a change of
     * the data is proposed but not yet applied.
     */
    private Txn raiseVersion(Path path, ProposedZnode node, int version, long zxid, long timeMs) {
        prepare.checkPermission(node.acl, Acl.WRITE);
        byte[] data = proposed.copyData(path, node);
        proposed.put(path, node, node.withData(path, data, version, zxid, timeMs), zxid);
        return new Txn.SetData(OpCode.SET_DATA, path, data, version);
    }

    /**
     * Raises the sequence number by creating and deleting one child. The child has the parent's ACL, so only the parent's readers get its
     * watch events. Quotas do not apply to it.
     */
    private List<Txn> raiseSequence(Path path, ProposedZnode node, int sequence, long zxid) {
        prepare.checkPermission(node.acl, Acl.CREATE);
        prepare.checkPermission(node.acl, Acl.DELETE);
        require(!EphemeralOwner.isSession(node.owner), ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
        Path child = path.child("import-" + Long.toHexString(zxid));
        require(proposed.find(child) == null, ErrorCode.NODE_EXISTS);
        Txn.Create create = new Txn.Create(OpCode.CREATE, child, null, node.acl, false, sequence, 0);
        prepare.created(create, path, node);
        prepare.remove(child, proposed.find(child), path, proposed.find(path));
        return List.of(create, new Txn.Delete(OpCode.DELETE, child));
    }
}
