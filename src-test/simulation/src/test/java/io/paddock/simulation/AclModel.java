package io.paddock.simulation;

import io.paddock.common.Acl;
import io.paddock.common.ErrorCode;
import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.SetAcl;
import io.paddock.common.protocol.SetData;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Txn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs the writes of {@link AclRequests} on the committed state just before their transactions, and checks the leader's decisions (A1). The checks of each
 * operation are in ZooKeeper's order, because the first one that fails decides the error.
 */
final class AclModel {
    /** These errors depend on the session or on space, which other checkers judge. */
    private static final Set<Integer> OTHER_ERRORS =
            Set.of(ErrorCode.SESSION_EXPIRED.code(), ErrorCode.SESSION_MOVED.code(), ErrorCode.QUOTA_EXCEEDED.code());

    private record Node(List<Acl> acl, int version, int aversion) {}

    private final Map<Path, Node> nodes = new HashMap<>();
    private final Caller caller;

    AclModel(CommittedHistory history, long zxid, Caller caller) {
        this.caller = caller;
        nodes.put(Path.ROOT, new Node(history.znode(Path.ROOT, zxid).acl(), 0, 0));
        for (Path path : AclRequests.PATHS) {
            CommittedHistory.Znode znode = history.znode(path, zxid);
            if (znode != null) {
                nodes.put(path, new Node(znode.acl(), znode.version(), znode.aversion()));
            }
        }
    }

    static boolean covers(ClientRequest write) {
        return KeeperModel.operations(write).stream()
                .anyMatch(op -> op.path() != null && AclRequests.PATHS.contains(op.path()));
    }

    void check(ClientRequest write, LoggedTxn txn) {
        if (OTHER_ERRORS.contains(CommittedHistory.errorOf(txn.txn()))) {
            return;
        }
        List<ClientRequest> ops = KeeperModel.operations(write);
        List<Txn> parts = txn.txn() instanceof Txn.Multi multi ? multi.parts() : List.of(txn.txn());
        for (int i = 0; i < ops.size(); i++) {
            ClientRequest op = ops.get(i);
            Txn part = parts.get(i);
            ErrorCode expected = run(op);
            if (expected.code() != CommittedHistory.errorOf(part)) {
                throw violation(op, txn, "has error " + CommittedHistory.errorOf(part) + " instead of " + expected);
            } else if (expected != ErrorCode.OK) {
                return;
            }
            List<Acl> stored = part instanceof Txn.Create create
                    ? create.acl()
                    : part instanceof Txn.SetAcl set ? set.acl() : null;
            // The order of the entries that replace an auth entry is free.
            if (stored != null && !sorted(stored).equals(sorted(nodes.get(op.path()).acl))) {
                throw violation(op, txn, "stores " + stored + " instead of " + nodes.get(op.path()).acl);
            }
        }
    }

    private static List<String> sorted(List<Acl> acl) {
        return acl.stream().map(Acl::toString).sorted().toList();
    }

    private Broken violation(ClientRequest op, LoggedTxn txn, String what) {
        return new Broken(
                "A1", op.op() + " " + op.path() + " of " + caller + " at " + Zxid.toHex(txn.zxid()) + " " + what);
    }

    private ErrorCode run(ClientRequest op) {
        if (op instanceof Create create) {
            return create(create);
        } else if (op instanceof Delete delete) {
            return delete(delete);
        } else if (op instanceof SetAcl set) {
            return setAcl(set);
        }
        Node node = nodes.get(op.path());
        int version = op instanceof SetData set ? set.version() : ((CheckVersion) op).version();
        if (node == null) {
            return ErrorCode.NO_NODE;
        } else if (!caller.has(op instanceof SetData ? Acl.WRITE : Acl.READ, node.acl)) {
            return ErrorCode.NO_AUTH;
        } else if (version != -1 && version != node.version) {
            return ErrorCode.BAD_VERSION;
        } else if (op instanceof SetData) {
            nodes.put(op.path(), new Node(node.acl, node.version + 1, node.aversion));
        }
        return ErrorCode.OK;
    }

    private ErrorCode create(Create create) {
        List<Acl> acl = caller.stored(create.acl());
        Node parent = nodes.get(create.path().parent());
        if (acl.isEmpty()) {
            return ErrorCode.INVALID_ACL;
        } else if (parent == null) {
            return ErrorCode.NO_NODE;
        } else if (!caller.has(Acl.CREATE, parent.acl)) {
            return ErrorCode.NO_AUTH;
        }
        return nodes.putIfAbsent(create.path(), new Node(acl, 0, 0)) == null ? ErrorCode.OK : ErrorCode.NODE_EXISTS;
    }

    private ErrorCode delete(Delete delete) {
        Path path = delete.path();
        Node parent = nodes.get(path.parent());
        Node node = nodes.get(path);
        if (parent != null && !caller.has(Acl.DELETE, parent.acl)) {
            return ErrorCode.NO_AUTH;
        } else if (node == null) {
            return ErrorCode.NO_NODE;
        } else if (delete.version() != -1 && delete.version() != node.version) {
            return ErrorCode.BAD_VERSION;
        } else if (nodes.keySet().stream()
                .anyMatch(other -> !other.isRoot() && other.parent().equals(path))) {
            return ErrorCode.NOT_EMPTY;
        }
        nodes.remove(path);
        return ErrorCode.OK;
    }

    private ErrorCode setAcl(SetAcl set) {
        List<Acl> acl = caller.stored(set.acl());
        Node node = nodes.get(set.path());
        if (acl.isEmpty()) {
            return ErrorCode.INVALID_ACL;
        } else if (node == null) {
            return ErrorCode.NO_NODE;
        } else if (!caller.has(Acl.ADMIN, node.acl)) {
            return ErrorCode.NO_AUTH;
        } else if (set.version() != -1 && set.version() != node.aversion) {
            return ErrorCode.BAD_VERSION;
        }
        nodes.put(set.path(), new Node(acl, node.version, node.aversion + 1));
        return ErrorCode.OK;
    }
}
