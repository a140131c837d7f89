package io.paddock.server.txn;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.server.space.Capacity;
import io.paddock.server.space.DiskLevel;
import io.paddock.server.tree.EphemeralOwner;
import io.paddock.server.tree.Footprint;
import io.paddock.server.tree.Tree;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Decides whether a request fits into the ensemble's {@link Capacity} (decision 0033). The usage is the applied tree plus everything
 * proposed, so pipelined requests cannot overrun the limit. A multi counts by its net growth.
 *
 * <p>Small ephemerals and containers may use a reserve above the limit. All other bytes are <i>regular</i>: other znodes, ACLs, and the
 * extra record that a znode gets with its first child (unless it is a container). A request that frees reserve bytes and adds regular bytes
 * must be checked, even if its net growth is 0. Otherwise a client could repeat such a request, and grow the tree without bound.
 *
 * <p>The caller reports each change of a request, checks {@link #exceededLimit}, and then calls {@link #seal} or {@link #undo}. Owned by
 * the replica thread.
 */
final class SpaceAccount {

    /** The maximum size of a znode that may use the reserve, including its ACL if the ACL is new. */
    static final int SMALL_BYTES = 2 << 10;

    /** A session with more ephemerals than this may not use the reserve, so that a session that leaks ephemerals cannot exhaust it. */
    static final int RESERVE_EPHEMERALS_PER_SESSION = 100;

    /** How much of the reserve a change may use. A request gets the smallest allowance among its changes that grow the tree. */
    private enum Reserve {
        ALL(2),
        /**
         * Applies to containers, which lock recipes create as parents. Containers outlive their session, so they must leave space for
         * ephemerals.
         */
        HALF(1),
        NONE(0);

        private final int halves;

        Reserve(int halves) {
            this.halves = halves;
        }
    }

    private record Growth(long zxid, long bytes) {}

    private final Tree tree;
    private final ProposedAcls acls;
    private final ArrayDeque<Growth> proposed = new ArrayDeque<>();
    /** The net growth from all proposals, excluding ACLs. */
    private long proposedBytes;
    /** The zxids of the createSession transactions that are proposed and not yet applied. */
    private final ArrayDeque<Long> proposedSessions = new ArrayDeque<>();

    // The request that is being prepared.
    private long requestBytes;
    /** The part of {@link #requestBytes} that new ACLs account for. */
    private long requestAclBytes;
    /** The regular part of {@link #requestBytes}, as defined in the class comment. */
    private long requestRegularBytes;

    private Reserve reserve = Reserve.ALL;
    private Path firstGrown;

    SpaceAccount(Tree tree) {
        this.tree = tree;
        this.acls = new ProposedAcls(tree);
    }

    /** @param sessionEphemerals how many ephemerals the owner will have; ignored for other znodes */
    void onCreate(Path path, ProposedZnode node, ProposedZnode parent, int sessionEphemerals) {
        long parentBytes = parent.children == 0 && parent.cversion == 0 ? Footprint.PARENT_BYTES : 0;
        long quotaBytes = Footprint.ofQuota(path);
        long bytes = footprint(path, node) + parentBytes + quotaBytes + addAcl(node.acl);
        requestRegularBytes += regularBytes(node, footprint(path, node))
                + (EphemeralOwner.isContainer(parent.owner) ? 0 : parentBytes)
                + quotaBytes;
        boolean isWithinSessionLimit =
                EphemeralOwner.isSession(node.owner) && sessionEphemerals <= RESERVE_EPHEMERALS_PER_SESSION;
        Reserve allowedReserve = isWithinSessionLimit
                ? Reserve.ALL
                : EphemeralOwner.isContainer(node.owner) ? Reserve.HALF : Reserve.NONE;
        add(path, bytes, bytes <= SMALL_BYTES ? allowedReserve : Reserve.NONE);
    }

    /** @param sessionEphemerals as for {@link #onCreate} */
    void onSetData(Path path, ProposedZnode before, ProposedZnode after, int sessionEphemerals) {
        long bytes = footprint(path, after);
        long freed = freedBytes(path, before);
        boolean mayUseReserve = EphemeralOwner.isSession(after.owner)
                && sessionEphemerals <= RESERVE_EPHEMERALS_PER_SESSION
                && bytes <= SMALL_BYTES;
        requestRegularBytes += regularBytes(after, bytes) - regularBytes(before, freed);
        add(path, bytes - freed, mayUseReserve ? Reserve.ALL : Reserve.NONE);
    }

    /** The former ACL may be shared, so its space counts as free only when the change is applied. */
    void onSetAcl(Path path, List<Acl> acl) {
        add(path, addAcl(acl), Reserve.NONE);
    }

    void onDelete(Path path, ProposedZnode node) {
        long freed = freedBytes(path, node);
        requestRegularBytes -= regularBytes(node, freed);
        requestBytes -= freed;
    }

    private static long footprint(Path path, ProposedZnode node) {
        return Footprint.ofZnode(path, node.dataLength, node.owner != 0);
    }

    /**
     * Returns the bytes that deleting or overwriting the znode frees. The data of a quota's stats znode is not included, because the
     * servers may overwrite that data before the change is applied.
     */
    private static long freedBytes(Path path, ProposedZnode node) {
        return Footprint.ofZnode(path, Footprint.isQuotaStats(path) ? 0 : node.dataLength, node.owner != 0);
    }

    /** Returns the given size if it counts as regular bytes, or 0 if the znode may be using the reserve. */
    private static long regularBytes(ProposedZnode node, long bytes) {
        boolean isEphemeralOrContainer = EphemeralOwner.isSession(node.owner) || EphemeralOwner.isContainer(node.owner);
        return isEphemeralOrContainer && bytes <= SMALL_BYTES ? 0 : bytes;
    }

    /** Returns the ACL's size if it is new, and otherwise 0. */
    private long addAcl(List<Acl> acl) {
        long bytes = acls.add(acl);
        requestAclBytes += bytes;
        requestRegularBytes += bytes;
        return bytes;
    }

    private void add(Path path, long bytes, Reserve allowed) {
        requestBytes += bytes;
        if (bytes > 0) {
            firstGrown = firstGrown == null ? path : firstGrown;
            reserve = allowed.halves < reserve.halves ? allowed : reserve;
        }
    }

    /** The first znode that the request grows, or null. */
    Path firstGrown() {
        return firstGrown;
    }

    /** Returns the limit that the request's changes exceed, or null if they fit. */
    SpaceRefusal.Limit exceededLimit(Capacity capacity) {
        if (requestBytes <= 0 && requestRegularBytes <= 0) {
            return null;
        } else if (reserve == Reserve.NONE && capacity.disk() != DiskLevel.NORMAL) {
            return SpaceRefusal.Limit.DISK;
        }
        long shareBytes = capacity.reserveBytes() / 2 * reserve.halves;
        boolean fits = excessBytes(requestBytes, capacity) <= shareBytes
                || (reserve != Reserve.NONE && smallZnodeBytes() <= shareBytes && mayExceedShare(capacity));
        return fits ? null : SpaceRefusal.Limit.TREE;
    }

    /**
     * Returns true if a small ephemeral or container is allowed even though the reserve appears to be used up. Distributed locks must still
     * work if sessions have used up the reserve, or if the tree exceeds the reserve because the limit was lowered.
     */
    private boolean mayExceedShare(Capacity capacity) {
        long sessions = tree.sessions().size();
        long sessionBytes = sessionShare(sessions + proposedSessions.size(), capacity);
        if (excessBytes(requestBytes, capacity) - sessionBytes <= capacity.reserveBytes()) {
            return true;
        }
        // Clients cannot grow a tree beyond the reserve, so the limit was lowered. Only the number of small znodes
        // limits the growth now, so the request must not add regular bytes.
        long appliedExcessBytes = tree.heapBytes() - sessionShare(sessions, capacity) - capacity.treeBytes();
        return appliedExcessBytes > capacity.reserveBytes() && requestRegularBytes <= 0;
    }

    private static long sessionShare(long sessions, Capacity capacity) {
        return Math.min(sessions * Footprint.SESSION_BYTES, capacity.sessionBytes());
    }

    private long excessBytes(long addedBytes, Capacity capacity) {
        long sessionBytes = (long) proposedSessions.size() * Footprint.SESSION_BYTES;
        return tree.heapBytes() + proposedBytes + acls.bytes() + sessionBytes + addedBytes - capacity.treeBytes();
    }

    /** Returns an upper bound on the heap usage of small ephemerals and containers. */
    private long smallZnodeBytes() {
        long count = (long) tree.ephemeralCount() + tree.containerCount() + proposed.size();
        long parentBytes = (long) tree.containerCount() * Footprint.PARENT_BYTES;
        return count * SMALL_BYTES + parentBytes + Math.max(0, proposedBytes) + requestBytes;
    }

    boolean hasSpaceForSession(Capacity capacity) {
        long sessions = tree.sessions().size() + proposedSessions.size() + 1L;
        return excessBytes(Footprint.SESSION_BYTES, capacity) <= 0
                || sessions * Footprint.SESSION_BYTES <= capacity.sessionBytes();
    }

    /** Called when the transaction with this zxid opens a session. */
    void onCreateSession(long zxid) {
        proposedSessions.add(zxid);
    }

    /** Called when the current request has become the transaction with this zxid. */
    void seal(long zxid) {
        long znodeBytes = requestBytes - requestAclBytes;
        if (znodeBytes != 0) {
            proposed.add(new Growth(zxid, znodeBytes));
            proposedBytes += znodeBytes;
        }
        acls.seal(zxid);
        undo();
    }

    void undo() {
        acls.undo();
        requestBytes = 0;
        requestAclBytes = 0;
        requestRegularBytes = 0;
        reserve = Reserve.ALL;
        firstGrown = null;
    }

    /** Called when all transactions up to this zxid have been applied to the tree. */
    void applied(long zxid) {
        acls.applied(zxid);
        while (!proposed.isEmpty() && proposed.peek().zxid <= zxid) {
            proposedBytes -= proposed.remove().bytes;
        }
        while (!proposedSessions.isEmpty() && proposedSessions.peek() <= zxid) {
            proposedSessions.remove();
        }
    }
}
