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
 * Decides whether a request fits into the ensemble's {@link Capacity} (decision 0033). The usage is the applied tree plus everything proposed, so
 * pipelined requests cannot overrun the limit. A multi counts by its net growth.
 *
 * <p>The caller reports each change of a request, asks for the {@link #exceededLimit}, and then calls {@link #seal} or {@link #undo}. Owned by the
 * replica thread.
 */
final class SpaceAccount {

    /** The largest znode that may use the reserve, with its ACL if that is new. */
    static final int SMALL_BYTES = 2 << 10;

    /** A session with more ephemerals may not use the reserve, so a session that leaks them leaves it to others. */
    static final int RESERVE_EPHEMERALS_PER_SESSION = 100;

    /** How much of the reserve a change may use. A request gets the least that any of its growing changes gets. */
    private enum Reserve {
        ALL(2),
        /** For containers: lock recipes create them as parents. They outlive their session, so they must leave space for ephemerals. */
        HALF(1),
        NONE(0);

        private final int halves;

        Reserve(int halves) {
            this.halves = halves;
        }
    }

    private record Growth(long zxid, long bytes) {}

    private final Tree tree;
    private final ArrayDeque<Growth> proposed = new ArrayDeque<>();
    private long proposedBytes;
    /** The zxids of the sessions that are proposed and not applied. */
    private final ArrayDeque<Long> proposedSessions = new ArrayDeque<>();

    // The request that is being prepared.
    private long requestBytes;
    private Reserve reserve = Reserve.ALL;
    private Path firstGrown;

    SpaceAccount(Tree tree) {
        this.tree = tree;
    }

    /** @param sessionEphemerals how many ephemerals the owner will have; ignored for other znodes */
    void onCreate(Path path, ProposedZnode node, ProposedZnode parent, int sessionEphemerals) {
        boolean firstChild = parent.children == 0 && parent.cversion == 0;
        long bytes = footprint(path, node) + bytesOfNew(node.acl) + (firstChild ? Footprint.PARENT_BYTES : 0);
        boolean isModest = EphemeralOwner.isSession(node.owner) && sessionEphemerals <= RESERVE_EPHEMERALS_PER_SESSION;
        Reserve ofKind = isModest ? Reserve.ALL : EphemeralOwner.isContainer(node.owner) ? Reserve.HALF : Reserve.NONE;
        add(path, bytes, bytes <= SMALL_BYTES ? ofKind : Reserve.NONE);
    }

    /** @param sessionEphemerals as for {@link #onCreate} */
    void onSetData(Path path, ProposedZnode before, ProposedZnode after, int sessionEphemerals) {
        long bytes = footprint(path, after);
        boolean mayUseReserve = EphemeralOwner.isSession(after.owner)
                && sessionEphemerals <= RESERVE_EPHEMERALS_PER_SESSION
                && bytes <= SMALL_BYTES;
        add(path, bytes - footprint(path, before), mayUseReserve ? Reserve.ALL : Reserve.NONE);
    }

    /** The former ACL may be shared, so its space counts as free only when the change is applied. */
    void onSetAcl(Path path, List<Acl> acl) {
        add(path, bytesOfNew(acl), Reserve.NONE);
    }

    void onDelete(Path path, ProposedZnode node) {
        requestBytes -= footprint(path, node);
    }

    private static long footprint(Path path, ProposedZnode node) {
        return Footprint.ofZnode(path.length() - path.lastSlash() - 1, node.dataLength, node.owner != 0);
    }

    private long bytesOfNew(List<Acl> acl) {
        return tree.hasAcl(acl) ? 0 : Footprint.ofAcl(acl);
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
        if (requestBytes <= 0) {
            return null;
        } else if (reserve == Reserve.NONE && capacity.disk() != DiskLevel.NORMAL) {
            return SpaceRefusal.Limit.DISK;
        }
        long reserveBytes = capacity.reserveBytes() / 2 * reserve.halves;
        boolean fits = excessBytes(requestBytes, capacity) <= reserveBytes || smallZnodeBytes() <= reserveBytes;
        return fits ? null : SpaceRefusal.Limit.TREE;
    }

    private long excessBytes(long addedBytes, Capacity capacity) {
        long sessionBytes = (long) proposedSessions.size() * Footprint.SESSION_BYTES;
        return tree.heapBytes() + proposedBytes + sessionBytes + addedBytes - capacity.treeBytes();
    }

    /** The most that small ephemerals and containers could take. By this measure, locks also work on a tree that starts far above its limit. */
    private long smallZnodeBytes() {
        long count = (long) tree.ephemeralCount() + tree.containerCount() + proposed.size();
        return count * SMALL_BYTES + Math.max(0, proposedBytes) + requestBytes;
    }

    boolean hasSpaceForSession(Capacity capacity) {
        long sessions = (long) tree.sessions().size() + proposedSessions.size();
        return excessBytes(Footprint.SESSION_BYTES, capacity) <= 0
                || sessions * Footprint.SESSION_BYTES < capacity.sessionBytes();
    }

    /** That transaction opens a session. */
    void onCreateSession(long zxid) {
        proposedSessions.add(zxid);
    }

    /** The request has become that transaction. */
    void seal(long zxid) {
        if (requestBytes != 0) {
            proposed.add(new Growth(zxid, requestBytes));
            proposedBytes += requestBytes;
        }
        undo();
    }

    void undo() {
        requestBytes = 0;
        reserve = Reserve.ALL;
        firstGrown = null;
    }

    /** The tree shows everything up to that zxid. */
    void applied(long zxid) {
        while (!proposed.isEmpty() && proposed.peek().zxid <= zxid) {
            proposedBytes -= proposed.remove().bytes;
        }
        while (!proposedSessions.isEmpty() && proposedSessions.peek() <= zxid) {
            proposedSessions.remove();
        }
    }
}
