package io.paddock.server.storage.history;

import io.paddock.common.Acl;
import io.paddock.common.Path;
import io.paddock.common.wire.WireInput;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.tree.StatPersisted;
import io.paddock.server.tree.UnknownAcl;
import io.paddock.server.txn.Txn;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds out from the files when a user could read some paths. It reads the logs from the last snapshot before a zxid to their end. It reads
 * that snapshot only if an ACL is older than those logs. An ACL that the files do not establish counts as a denial. Owned by the searching
 * thread.
 */
final class PastAcls {

    /** Bounds the memory of one path. Everything before the oldest remembered switch is hidden. */
    private static final int SWITCHES_MAX = 8;

    /** The ACLs of the successive znodes at one path. A deleted znode's last ACL stays in force until the next create. */
    private static final class Timeline {

        /** The positions at which the user gained (true) or lost (false) the permission to read. */
        final NavigableMap<Position, Boolean> switches = new TreeMap<>();

        /** Nothing before this position may be shown. Null if there is no such limit. */
        Position hiddenBefore;

        /** The ACL version that the first logged setAcl replaced. Null if a create came first, or neither. */
        Integer firstAversion;

        /** Whether the user could read at the start of the scanned logs. False until a snapshot shows it. */
        boolean initiallyReadable;

        void add(Position position, boolean readable) {
            if (switches.isEmpty() || switches.lastEntry().getValue() != readable) {
                switches.put(position, readable);
            }
            if (switches.size() > SWITCHES_MAX) {
                switches.pollFirstEntry();
                hideBefore(switches.firstKey());
            }
        }

        void hideBefore(Position position) {
            hiddenBefore = hiddenBefore == null || hiddenBefore.compareTo(position) < 0 ? position : hiddenBefore;
        }

        boolean endsDenied() {
            return !switches.isEmpty() && !switches.lastEntry().getValue();
        }
    }

    private final RetainedLogs logs;
    private final ReadAccess access;
    private final Map<Path, Timeline> timelines = new HashMap<>();

    /** Lets a scan skip other paths without allocating an object. */
    private final PathFilter filter = new PathFilter();

    /** The timelines cover the logs from this zxid to their end, and no transaction is missing in that range. */
    private long fromZxid;

    private boolean isSnapshotRead;

    /** Reads the logs. {@code oldestZxid} is the oldest zxid that the caller will ask about. */
    PastAcls(RetainedLogs logs, ReadAccess access, Set<Path> paths, long oldestZxid) throws IOException {
        this.logs = logs;
        this.access = access;
        paths.forEach(filter::add);
        long snapshotZxid = logs.snapshots().newestBefore(oldestZxid);
        long start = logs.firstZxid(Math.max(0, logs.logOf(snapshotZxid < 0 ? oldestZxid : snapshotZxid + 1)));
        // A scan can find a gap, or a purged log. The missing transactions may have changed any ACL.
        do {
            fromZxid = Math.max(start, logs.startOfRun(Long.MAX_VALUE));
            paths.forEach(path -> timelines.put(path, new Timeline()));
            for (int log = logs.logOf(fromZxid); log < logs.count() && fromZxid != Long.MAX_VALUE; log++) {
                logs.scan(log, Long.MAX_VALUE, this::onChange);
            }
        } while (logs.startOfRun(Long.MAX_VALUE) > fromZxid);
    }

    private void onChange(LoggedChange change) {
        Operation operation = Operation.of(change.type);
        if (change.zxid < fromZxid
                || (operation != Operation.CREATE && operation != Operation.SET_ACL)
                || !filter.mayContain(change.bytes, change.pathFrom, change.pathLength)) {
            return;
        }
        Timeline timeline = timelines.get(change.path());
        if (timeline == null) {
            return;
        }
        Position position = change.position();
        Txn txn = change.decode().txn();
        if (operation == Operation.CREATE && timeline.endsDenied()) {
            timeline.hideBefore(position);
        } else if (txn instanceof Txn.SetAcl set && timeline.switches.isEmpty()) {
            timeline.firstAversion = set.aversion() - 1;
        }
        timeline.add(position, access.mayRead(ZnodeChange.State.of(txn, 0).acl()));
    }

    /**
     * True if the user could read the path at this position, and if no znode at the path has since ended with an ACL that denies it. The
     * path must be one of those that the constructor got.
     *
     * @param justBefore true for the state before the change at the position, false for the state after that change
     */
    boolean allowed(Path path, Position position, boolean justBefore) {
        Timeline timeline = timelines.get(path);
        if (position.zxid() < fromZxid
                || timeline.endsDenied()
                || (timeline.hiddenBefore != null
                        && position.compareTo(timeline.hiddenBefore) < (justBefore ? 1 : 0))) {
            return false;
        }
        Map.Entry<Position, Boolean> last =
                justBefore ? timeline.switches.lowerEntry(position) : timeline.switches.floorEntry(position);
        if (last != null) {
            return last.getValue();
        }
        readSnapshot();
        return timeline.initiallyReadable;
    }

    private void readSnapshot() {
        if (isSnapshotRead) {
            return;
        }
        isSnapshotRead = true;
        for (SnapshotFile snapshot : logs.snapshots().reaching(fromZxid)) {
            Set<Timeline> readable = new HashSet<>();
            boolean isValid = logs.snapshots().scan(snapshot, (in, path, pathLength, data, dataLength, acl, stat) -> {
                        Timeline timeline = timelineAt(in, path, pathLength);
                        if (timeline != null && provesReadable(timeline, acl, in, stat)) {
                            readable.add(timeline);
                        }
                    })
                    != null;
            if (isValid) {
                readable.forEach(timeline -> timeline.initiallyReadable = true);
                return;
            }
        }
    }

    private Timeline timelineAt(byte[] in, int from, int length) {
        if (length == 0) {
            return timelines.get(Path.ROOT); // In a snapshot, the root has the empty path.
        }
        return filter.mayContain(in, from, length)
                ? timelines.get(Path.ofUtf8(Arrays.copyOfRange(in, from, from + length)))
                : null;
    }

    /** A snapshot can be fuzzy, or newer than the start of the logs. It may then have a later ACL or a later znode, which prove nothing. */
    private boolean provesReadable(Timeline timeline, List<Acl> acl, byte[] in, int stat) {
        StatPersisted node = StatPersisted.read(new WireInput(in, stat, stat + StatPersisted.BYTES));
        return node.czxid() < fromZxid
                && (timeline.firstAversion == null || timeline.firstAversion == node.aversion())
                && !acl.equals(UnknownAcl.LIST)
                && access.mayRead(acl);
    }
}
