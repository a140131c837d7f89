package io.paddock.server.storage.history;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.server.storage.history.RetainedLogs.Segment;
import io.paddock.server.storage.history.ZnodeChange.Cause;
import io.paddock.server.storage.history.ZnodeChange.Mode;
import io.paddock.server.storage.history.ZnodeChange.State;
import io.paddock.server.storage.history.ZnodeChange.Value;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.tree.Slice;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.UnknownAcl;
import io.paddock.server.txn.Txn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Looks up the previous state for each change on a page of {@link HistorySearch} results. That is the value before a setData, the ACL
 * before a setAcl, or the mode (such as container or TTL) of a deleted znode. The mode is looked up only if the server has cleaned up the
 * znode, or if the query omits routine changes.
 *
 * <p>The previous state comes from the last earlier write in the logs. If the logs have no such write, or if transactions are missing
 * between that write and the change, the state comes from a snapshot. The lookup holds only the paths of the page, so it needs no copy of
 * the subtree. Used once, by the searching thread.
 */
final class PreviousStates {

    private enum Part {
        VALUE,
        ACL,
        MODE;

        /** Returns null if the change needs no lookup. */
        static Part replacedBy(ZnodeChange change, HistoryQuery query) {
            return switch (change.operation()) {
                case SET_DATA, RECONFIG -> VALUE;
                case SET_ACL -> ACL;
                case CREATE -> null;
                case DELETE -> change.cause() == Cause.CLEANUP || !query.routine() ? MODE : null;
            };
        }

        boolean isWrittenBy(Operation operation) {
            return switch (operation) {
                case CREATE -> true;
                case SET_DATA, RECONFIG -> this == VALUE;
                case SET_ACL -> this == ACL;
                case DELETE -> false;
            };
        }
    }

    /** The lookup for one change. */
    private static final class Lookup {
        final ZnodeChange change;
        final Part part;

        /** The last earlier write in the log that is being scanned, or null. */
        LoggedChange write;

        /** The logs from this zxid up to the change have been searched, and contain no earlier write. */
        long searchedFrom;

        State found;

        /** The session that owns the znode. Valid only if {@link #found} has the mode of an ephemeral. */
        long owner;

        Lookup(ZnodeChange change, Part part) {
            this.change = change;
            this.part = part;
        }

        boolean deletesOwnEphemeral() {
            return found != null && found.mode() == Mode.EPHEMERAL && owner == change.session();
        }

        long zxid() {
            return change.position().zxid();
        }
    }

    /** The lookups for one part of one znode, oldest first. {@code next} is the index of the first lookup that the scan has not passed. */
    private static final class Queue {
        final List<Lookup> lookups = new ArrayList<>();
        int next;
    }

    private final HistorySource source;
    private final RetainedLogs logs;
    private final HistoryQuery query;

    /** The logs in which the search has seen no path that the query covers. They need no second scan. */
    private final BitSet unrelatedLogs;

    private final Map<Path, Map<Part, Queue>> wanted = new HashMap<>();

    private final PathFilter filter = new PathFilter();

    /** Once this many log bytes have been read, the lookup switches to a snapshot, which is then faster. */
    private final long readBytesEnd;

    private long bytesLeft;

    PreviousStates(HistorySource source, RetainedLogs logs, HistoryQuery query, BitSet unrelatedLogs) {
        this.unrelatedLogs = unrelatedLogs;
        this.source = source;
        this.logs = logs;
        this.query = query;
        this.bytesLeft = source.pageBytes();
        this.readBytesEnd = logs.bytesRead() + source.pageReadBytes();
    }

    /**
     * Returns the changes, newest first, with the states that they replaced. Omits a session's deletion of its own ephemeral, unless
     * {@link HistoryQuery#routine} is set.
     */
    List<ZnodeChange> addTo(List<ZnodeChange> changes) throws IOException {
        List<Lookup> all = changes.stream()
                .map(change -> new Lookup(change, Part.replacedBy(change, query)))
                .toList();
        List<Lookup> needed = new ArrayList<>(all);
        needed.removeIf(lookup -> lookup.part == null);
        skipOrdinaryDeletes(needed);
        searchLogs(new ArrayList<>(needed));
        searchSnapshots(needed);
        return all.stream()
                .filter(lookup -> query.routine() || !lookup.deletesOwnEphemeral())
                .map(lookup -> lookup.found == null ? lookup.change : lookup.change.withBefore(lookup.found))
                .toList();
    }

    /**
     * Removes the deletes that certainly are not a session's deletes of its own ephemerals. A first page does without the filter, because
     * most searches have no second page that would profit from it.
     */
    private void skipOrdinaryDeletes(List<Lookup> needed) throws IOException {
        List<Lookup> deletes =
                needed.stream().filter(lookup -> lookup.part == Part.MODE).toList();
        if (!query.routine() && !query.before().equals(Position.END) && !deletes.isEmpty()) {
            EphemeralParents parents = EphemeralParents.of(
                    source,
                    logs,
                    query,
                    deletes.get(deletes.size() - 1).zxid(),
                    deletes.get(0).zxid());
            needed.removeIf(lookup ->
                    lookup.part == Part.MODE && !parents.mayOwn(lookup.change.session(), lookup.change.path()));
        }
    }

    private void searchLogs(List<Lookup> open) throws IOException {
        int log = Integer.MAX_VALUE;
        while (!open.isEmpty()) {
            log = Math.min(log - 1, logs.logOf(open.get(0).zxid()));
            if (log < logs.oldest()) {
                return;
            }
            for (Segment segment : logs.segments(log, open.get(0).zxid())) {
                if (!open.isEmpty()) {
                    search(segment, open);
                }
            }
        }
    }

    /** Removes the lookups that need no older segment. */
    private void search(Segment segment, List<Lookup> open) throws IOException {
        if (!unrelatedLogs.get(segment.log())) {
            want(open);
            logs.scan(segment, this::onChange);
        }
        for (Lookup lookup : open) {
            if (lookup.write != null && lookup.write.zxid >= logs.startOfRun(lookup.zxid())) {
                Txn txn = logs.read(lookup.write);
                lookup.owner = lookup.write.session;
                lookup.found = txn == null ? State.NONE : keep(lookup.part, State.of(txn, bytesLeft));
            }
        }
        long first = segment.start().zxid();
        open.removeIf(lookup -> lookup.write != null || logs.startOfRun(lookup.zxid()) > first);
        if (logs.bytesRead() > readBytesEnd) {
            deferToSnapshot(open, first);
        }
    }

    private void deferToSnapshot(List<Lookup> open, long searchedFrom) {
        long snapshotZxid = logs.snapshots().oldestFrom(searchedFrom - 1);
        for (Lookup lookup : open) {
            if (lookup.zxid() > snapshotZxid) {
                lookup.searchedFrom = snapshotZxid + 1;
            }
        }
        open.removeIf(lookup -> lookup.zxid() > snapshotZxid);
    }

    private void want(List<Lookup> newestFirst) {
        wanted.clear();
        filter.clear();
        for (int i = newestFirst.size() - 1; i >= 0; i--) {
            Lookup lookup = newestFirst.get(i);
            Path path = lookup.change.path();
            filter.add(path);
            wanted.computeIfAbsent(path, first -> new TreeMap<>())
                    .computeIfAbsent(lookup.part, first -> new Queue())
                    .lookups
                    .add(lookup);
        }
    }

    private void onChange(LoggedChange change) {
        Map<Part, Queue> parts = wantedAt(change.bytes, change.pathFrom, change.pathLength);
        if (parts == null) {
            return;
        }
        parts.forEach((part, queue) -> {
            while (queue.next < queue.lookups.size()
                    && !queue.lookups.get(queue.next).change.position().isAfter(change.zxid, change.index)) {
                queue.next++;
            }
            if (queue.next < queue.lookups.size() && part.isWrittenBy(Operation.of(change.type))) {
                Lookup lookup = queue.lookups.get(queue.next);
                if (lookup.write == null) {
                    lookup.write = new LoggedChange();
                }
                lookup.write.copyFrom(change);
            }
        });
    }

    /**
     * Resolves the remaining lookups from snapshots. For each of them, the logs show no write to the znode in a gap-free range of zxids
     * that ends at the change. So every snapshot in that range has the previous state.
     */
    private void searchSnapshots(List<Lookup> needed) {
        Map<Long, List<Lookup>> byRun = new TreeMap<>();
        for (Lookup lookup : needed) {
            if (lookup.found == null) {
                long start = Math.max(lookup.searchedFrom, logs.startOfRun(lookup.zxid()));
                byRun.computeIfAbsent(start, first -> new ArrayList<>()).add(lookup);
            }
        }
        byRun.forEach((start, lookups) -> {
            for (SnapshotFile snapshot : logs.snapshots().reaching(start)) {
                List<Lookup> later = lookups.stream()
                        .filter(lookup -> lookup.zxid() > snapshot.zxid())
                        .toList();
                want(later);
                if (later.isEmpty() || logs.snapshots().scan(snapshot, this::onNode) != null) {
                    return;
                }
                later.forEach(lookup -> lookup.found = null);
            }
        });
    }

    private void onNode(byte[] in, int path, int pathLength, int data, int dataLength, List<Acl> acl, int stat) {
        // In a snapshot, the root has the empty path.
        Map<Part, Queue> parts = pathLength == 0 ? wanted.get(Path.ROOT) : wantedAt(in, path, pathLength);
        if (parts == null) {
            return;
        }
        StatPersisted node = StatPersisted.read(new WireInput(in, stat, stat + StatPersisted.BYTES));
        Value value = Value.of(new Slice(in, data, Math.max(0, dataLength)), bytesLeft);
        State state = new State(value, acl, Mode.ofOwner(node.ephemeralOwner()));
        parts.forEach((part, queue) -> {
            Lookup lookup = queue.lookups.get(0);
            if (isRightBefore(lookup, node, acl)) {
                lookup.owner = node.ephemeralOwner();
                lookup.found = keep(part, state);
            }
        });
    }

    /**
     * True if the snapshot shows the znode as it was just before the change. A fuzzy snapshot may already contain the change, or a later
     * one.
     */
    private static boolean isRightBefore(Lookup lookup, StatPersisted node, List<Acl> acl) {
        int version = lookup.change.version() - 1;
        return node.czxid() < lookup.zxid()
                && switch (lookup.part) {
                    case VALUE ->
                        node.mzxid() < lookup.zxid()
                                && (node.version() == version || lookup.change.operation() == Operation.RECONFIG);
                    case ACL -> node.aversion() == version && !acl.equals(UnknownAcl.LIST);
                    case MODE -> true;
                };
    }

    private State keep(Part part, State state) {
        State kept = switch (part) {
            case VALUE -> new State(state.value(), null, null);
            case ACL -> new State(null, state.acl(), null);
            case MODE -> new State(null, null, state.mode());
        };
        if (kept.heapBytes() > bytesLeft) {
            return State.NONE;
        }
        bytesLeft -= kept.heapBytes();
        return kept;
    }

    private Map<Part, Queue> wantedAt(byte[] bytes, int from, int length) {
        return query.covers(bytes, from, length) && filter.mayContain(bytes, from, length)
                ? wanted.get(Path.ofUtf8(Arrays.copyOfRange(bytes, from, from + length)))
                : null;
    }
}
