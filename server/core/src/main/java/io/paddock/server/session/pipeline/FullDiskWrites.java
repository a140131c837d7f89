package io.paddock.server.session.pipeline;

import io.paddock.common.Acl;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.CheckVersion;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Delete;
import io.paddock.common.protocol.Multi;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.RequestQueue;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.Deletes;
import io.paddock.server.txn.Outcome;
import java.util.function.BooleanSupplier;

/**
 * Decides which writes a server refuses without a transaction while the disks allow only deletes. A delete that fails is logged too. So when space is scarce and a
 * connection's writes keep deleting nothing, it may send only the deletes that this server's tree shows to be possible. That tree may be behind, so
 * the others get the error of a full disk instead of NoNode or the like.
 *
 * <p>Owned by the event loop.
 */
public record FullDiskWrites(
        BooleanSupplier deletesOnly, BooleanSupplier logIsScarce, FullDiskConnects connects, Tree tree, AclRules acls) {

    /** About 100 KB of log. A cleanup needs the real errors, and may try many znodes whose creates were refused. */
    private static final int FUTILE_WRITES_MAX = 2_000;

    /** Whether the write is refused whatever the tree shows. */
    boolean excludes(Request write) {
        return deletesOnly.getAsBoolean() && Deletes.excludes(write.body());
    }

    /** Whether the write is refused unless it {@link #wouldDelete}. */
    boolean restricts(Request write) {
        return deletesOnly.getAsBoolean()
                && (Deletes.excludes(write.body())
                        || (write.connection().requests().futileWrites() >= FUTILE_WRITES_MAX
                                && logIsScarce.getAsBoolean()
                                && write.type() != OpCode.SYNC
                                && write.type() != OpCode.CLOSE_SESSION));
    }

    /** Requires the tree lock, and that no earlier write of the connection is in flight. */
    boolean wouldDelete(Request write) {
        ClientRequest body = write.body();
        if (body instanceof Multi multi) {
            return !Deletes.excludes(multi) && multi.ops().stream().allMatch(op -> isPossible(op, write));
        }
        return Deletes.isDelete(body) && isPossible(body, write);
    }

    private boolean isPossible(ClientRequest op, Request write) {
        int node = op.path() == null || !op.path().isValid() ? Tree.NONE : tree.find(op.path());
        if (op instanceof CheckVersion check) {
            return node != Tree.NONE && hasVersion(node, check.version());
        } else if (!Deletes.isDelete(op)) {
            return true;
        }
        return node != Tree.NONE
                && EagerAclCheck.parent(op.path()) != null
                && acls.allows(tree.acl(tree.find(op.path().parent())), Acl.DELETE, write.identities())
                && (!(op instanceof Delete delete)
                        || (tree.childCount(node) == 0 && hasVersion(node, delete.version())));
    }

    private boolean hasVersion(int node, int version) {
        return version == -1 || version == tree.version(node);
    }

    /** Each write that deletes something makes up for one that does not. Other writes that were in flight when the level changed do not count. */
    void onCommitted(Request write, Outcome outcome) {
        RequestQueue queue = write.connection().requests();
        if (!deletesOnly.getAsBoolean()) {
            queue.setFutileWrites(0);
        } else if (!Deletes.excludes(write.body())) {
            boolean deleted = hasDeleted(outcome);
            queue.setFutileWrites(Math.max(0, queue.futileWrites() + (deleted ? -1 : 1)));
            if (deleted) {
                connects.onDeleted(write.connection().identities());
            }
        }
    }

    private static boolean hasDeleted(Outcome outcome) {
        return outcome.parts() == null
                ? outcome.type() == OpCode.DELETE
                : outcome.parts().stream().anyMatch(FullDiskWrites::hasDeleted);
    }
}
