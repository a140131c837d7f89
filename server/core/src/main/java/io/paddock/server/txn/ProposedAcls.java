package io.paddock.server.txn;

import io.paddock.common.Acl;
import io.paddock.server.tree.Footprint;
import io.paddock.server.tree.Tree;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ACLs that proposals give to znodes. Each counts once until its last proposal is applied. An ACL that the tree has already counts too, because an
 * earlier proposal may delete its last znode. Owned by the replica thread.
 */
final class ProposedAcls {

    private record Use(long lastZxid, long bytes) {}

    private final Tree tree;
    /** Ordered by the last zxid. */
    private final Map<List<Acl>, Use> proposed = new LinkedHashMap<>();
    /** The ACLs of the request that is being prepared, with their sizes. */
    private Map<List<Acl>, Long> requested = new LinkedHashMap<>();

    private long bytes;

    ProposedAcls(Tree tree) {
        this.tree = tree;
    }

    /** Without the request that is being prepared. */
    long bytes() {
        return bytes;
    }

    /** The request gives that ACL to a znode. Returns the ACL's size if it is new, and 0 if it is shared. */
    long add(List<Acl> acl) {
        if (acl.equals(Acl.OPEN) || requested.containsKey(acl)) {
            return 0;
        }
        Use use = proposed.get(acl);
        long aclBytes = use == null ? Footprint.ofAcl(acl) : use.bytes;
        requested.put(acl, aclBytes);
        return use != null || tree.hasAcl(acl) ? 0 : aclBytes;
    }

    /** The request has become that transaction. */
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

    /** The tree shows everything up to that zxid. */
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
