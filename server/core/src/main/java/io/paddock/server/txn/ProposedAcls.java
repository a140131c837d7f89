package io.paddock.server.txn;

import io.paddock.common.Acl;
import io.paddock.server.tree.Footprint;
import io.paddock.server.tree.Tree;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the heap usage of the ACLs that proposals assign to znodes. Each ACL counts once, until the last proposal that uses it is applied.
 * An ACL that is already in the tree counts too, because an earlier proposal may delete the last znode that has it. Owned by the replica
 * thread.
 */
final class ProposedAcls {

    private record Use(long lastZxid, long bytes) {}

    private final Tree tree;
    /** The ACLs of the pending proposals, ordered by the zxid of their last use. */
    private final Map<List<Acl>, Use> proposed = new LinkedHashMap<>();
    /** The ACLs of the request that is being prepared, with their sizes. */
    private Map<List<Acl>, Long> requested = new LinkedHashMap<>();

    private long bytes;

    ProposedAcls(Tree tree) {
        this.tree = tree;
    }

    /** Returns the size of the proposed ACLs, excluding the request that is being prepared. */
    long bytes() {
        return bytes;
    }

    /** Records that the current request assigns this ACL to a znode. Returns the ACL's size if it is new, or 0 if it is shared. */
    long add(List<Acl> acl) {
        if (acl.equals(Acl.OPEN) || requested.containsKey(acl)) {
            return 0;
        }
        Use use = proposed.get(acl);
        long aclBytes = use == null ? Footprint.ofAcl(acl) : use.bytes;
        requested.put(acl, aclBytes);
        return use != null || tree.hasAcl(acl) ? 0 : aclBytes;
    }

    /** Called when the current request has become the transaction with this zxid. */
    void seal(long zxid) {
        requested.forEach((acl, aclBytes) -> {
            bytes += proposed.remove(acl) == null ? aclBytes : 0;
            proposed.put(acl, new Use(zxid, aclBytes));
        });
        undo();
    }

    void undo() {
        if (!requested.isEmpty()) { // Clearing visits the whole table, which one large multi may have grown.
            requested = new LinkedHashMap<>();
        }
    }

    /** Called when all transactions up to this zxid have been applied to the tree. */
    void applied(long zxid) {
        for (Iterator<Use> uses = proposed.values().iterator(); uses.hasNext(); ) {
            Use oldest = uses.next();
            if (oldest.lastZxid > zxid) {
                return;
            }
            bytes -= oldest.bytes;
            uses.remove();
        }
    }
}
