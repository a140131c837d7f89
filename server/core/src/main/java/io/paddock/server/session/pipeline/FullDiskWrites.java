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
 * Decides which writes a server refuses locally while the disks are so full that the ensemble accepts only deletes. A local refusal creates
 * no transaction, and so uses no disk space.
 *
 * <p>A failed delete is written to the transaction log too. A write that deletes nothing is called <em>futile</em>. If space is scarce and
 * a connection has sent many futile writes, the server submits a delete only if it would succeed on the local tree. That tree may be stale,
 * so a refused delete fails with the error for a full disk, not with NoNode or a similar error.
 *
 * <p>Owned by the event loop.
 */
public record FullDiskWrites(
        BooleanSupplier deletesOnly, BooleanSupplier logIsScarce, FullDiskConnects connects, Tree tree, AclRules acls) {

    /**
     * The limit on the futile writes of one connection. That many writes fill about 100 KB of log. The limit is high because a cleanup
     * script needs the real error codes, and may try to delete many znodes that were never created.
     */
    private static final int FUTILE_WRITES_MAX = 2_000;

    /** Returns true if the write is refused regardless of the state of the tree. */
    boolean excludes(Request write) {
        return deletesOnly.getAsBoolean() && Deletes.excludes(write.body());
    }

    /** Returns true if the write is refused unless {@link #wouldDelete} is true for it. */
    boolean restricts(Request write) {
        return deletesOnly.getAsBoolean()
                && (Deletes.excludes(write.body())
                        || (write.connection().requests().futileWrites() >= FUTILE_WRITES_MAX
                                && logIsScarce.getAsBoolean()
                                && write.type() != OpCode.SYNC
                                && write.type() != OpCode.CLOSE_SESSION));
    }

    /**
     * Returns true if the write is a delete that would succeed on the local tree. Requires the tree lock. No earlier write of the
     * connection may be in flight.
     */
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

    /**
     * Updates the count of futile writes. Each write that deletes something offsets one that does not. Other kinds of writes, which were in
     * flight when the disk level changed, are not counted.
     */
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
