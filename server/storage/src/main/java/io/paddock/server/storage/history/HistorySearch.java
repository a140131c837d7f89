package io.paddock.server.storage.history;

import io.paddock.common.Path;
import io.paddock.common.Zxid;
import io.paddock.server.storage.history.HistoryPage.Gap;
import io.paddock.server.storage.history.RetainedLogs.Segment;
import io.paddock.server.storage.history.ZnodeChange.State;
import io.paddock.server.txn.Txn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;

/** Searches the transaction logs for one page of changes to a znode or a subtree, newest first. Used once, by one thread. */
public final class HistorySearch {

    /** The estimated heap overhead of one change. */
    private static final int CHANGE_BYTES = 200;

    private final HistorySource source;
    private final HistoryQuery query;
    private final RetainedLogs logs;
    private final List<ZnodeChange> changes = new ArrayList<>();

    /** The logs that the search has read back to their start. */
    private final BitSet scannedLogs = new BitSet();

    /** The logs in which the search has seen a path that the query covers. */
    private final BitSet relatedLogs = new BitSet();

    /** Null if the user may see all changes. */
    private final ReadableChanges readable;

    /** Selects the changes that the search has not examined yet. */
    private HistoryQuery rest;

    private long incompleteCloseZxid = -1;
    private long overflowedCloseZxid = -1;
    private long pageBytes;
    private long transactions;

    /** Null until the page is full. */
    private Position next;

    private HistorySearch(HistorySource source, HistoryQuery query, ReadAccess access, RetainedLogs logs)
            throws IOException {
        this.source = source;
        this.query = query;
        this.rest = query;
        this.logs = logs;
        this.readable = access == null ? null : new ReadableChanges(source, logs, query, access);
    }

    /** Searches all changes, whatever their ACLs. */
    public static HistoryPage run(HistorySource source, HistoryQuery query) throws IOException {
        return run(source, query, null);
    }

    /**
     * Searches the changes that {@link ReadableChanges} allows. The caller must not show {@link HistoryPage#transactions} to a restricted
     * user, because that number depends on the hidden changes.
     *
     * @param access null if the user may see all changes
     */
    public static HistoryPage run(HistorySource source, HistoryQuery query, ReadAccess access) throws IOException {
        try (RetainedLogs logs = new RetainedLogs(source)) {
            return new HistorySearch(source, query, access, logs).page();
        }
    }

    private HistoryPage page() throws IOException {
        SearchCache cache = source.cache();
        if (cache.unlistedCloses != null && !cache.unlistedCloses.isValidFor(logs, query, oldestLog())) {
            cache.unlistedCloses = null;
        }
        findChanges();
        // Read these first, so that the lookups below do not change the reported range, not even after a purge.
        HistoryPage.Oldest oldest = logs.oldestTransaction();
        List<Gap> knownGaps = List.copyOf(logs.gaps().values());
        BitSet unrelatedLogs = (BitSet) scannedLogs.clone();
        unrelatedLogs.andNot(relatedLogs);
        PreviousStates.Result complete = new PreviousStates(source, logs, query, unrelatedLogs).addTo(changes);
        if (logs.snapshots().hasFailed()) {
            cache.dropLookups(); // The next request may be able to read the snapshot.
        }
        next = complete.next() == null ? next : complete.next();
        long from = next == null ? 0 : next.zxid();
        long visibleFrom = Math.max(from, oldest == null ? 0 : oldest.zxid() - 1);
        List<Gap> gaps = knownGaps.stream()
                .filter(gap -> gap.before() > visibleFrom
                        && gap.after() < query.before().zxid())
                .toList();
        return new HistoryPage(complete.changes(), next, oldest, gaps, warnings(from), transactions);
    }

    private void findChanges() throws IOException {
        int log = logs.logOf(query.before().zxid());
        while (log >= oldestLog() && next == null) {
            NewestMatches matches = findMatches(log);
            boolean hasOlderLogs = log > oldestLog();
            long closeZxid = matches.unknownCloseZxid();
            if (readable == null) {
                addMatches(matches, hasOlderLogs || closeZxid >= 0);
            } else if (!addReadableMatches(matches)) {
                continue;
            }
            if (next == null && closeZxid >= 0) {
                continueAtClose(closeZxid);
                continue;
            } else if (next == null
                    && hasOlderLogs
                    && hasReadEnough()
                    && logs.firstZxid(log) < query.before().zxid()) {
                next = new Position(logs.firstZxid(log), 0);
            }
            log--;
        }
    }

    private void continueAtClose(long zxid) throws IOException {
        SearchCache cache = source.cache();
        cache.dropLookups(); // This read may need all of the memory.
        cache.unlistedCloses = UnlistedCloses.read(source, logs, query, oldestLog(), zxid);
        if (zxid < rest.before().zxid()) {
            rest = query.continueAt(new Position(zxid + 1, 0));
        }
    }

    /** Returns the reasons other than gaps why changes at or after this zxid may be missing. */
    private List<String> warnings(long fromZxid) {
        List<String> warnings = new ArrayList<>();
        if (incompleteCloseZxid >= fromZxid) {
            warnings.add("Up to zxid " + Zxid.toHex(incompleteCloseZxid) + ", the end of a session may have deleted"
                    + " ephemerals that are older than the logs. These logs do not list such deletions.");
        }
        if (overflowedCloseZxid >= fromZxid) {
            warnings.add("Deletions of ephemerals may be missing: these logs do not list them, and the subtree has too"
                    + " many ephemerals to follow. Search a smaller subtree.");
        }
        if (next == null && oldestLog() > logs.oldest()) {
            warnings.add("Only an operator can search the changes before zxid "
                    + Zxid.toHex(logs.firstZxid(oldestLog())) + ", because checking their ACLs would take too long.");
        }
        return warnings;
    }

    private int oldestLog() {
        return readable == null ? logs.oldest() : Math.max(logs.oldest(), readable.oldestLog());
    }

    private boolean hasReadEnough() {
        return logs.allBytesRead() > source.pageReadBytes();
    }

    /** Reads only as much of the log's end as the matches need. */
    private NewestMatches findMatches(int log) throws IOException {
        long counted = logs.transactions();
        int limit = readable == null ? query.limit() - changes.size() : ReadableChanges.BATCH_CHANGES;
        NewestMatches matches =
                new NewestMatches(rest, readable, source.cache().unlistedCloses, limit, source.pageBytes());
        for (Segment segment : logs.segments(log, rest.before().zxid())) {
            logs.scan(segment, matches);
            matches.endSegment();
            if (segment.start().offset() == 0) {
                scannedLogs.set(log);
            } else if (matches.hasDropped()
                    || matches.unknownCloseZxid() >= 0
                    || segment.start().hasNothingBeforeWithin(query.sinceMs(), query.untilMs())) {
                break;
            }
        }
        if (matches.metPath()) {
            relatedLogs.set(log);
        }
        incompleteCloseZxid = Math.max(incompleteCloseZxid, matches.incompleteCloseZxid());
        overflowedCloseZxid = Math.max(overflowedCloseZxid, matches.overflowedCloseZxid());
        transactions += logs.transactions() - counted;
        return matches;
    }

    private void addMatches(NewestMatches matches, boolean hasUnreadChanges) throws IOException {
        Iterator<LoggedChange> found = matches.newestFirst().iterator();
        Position last = null;
        while (found.hasNext() && pageBytes <= source.pageBytes()) {
            LoggedChange match = found.next();
            last = match.position();
            add(match);
        }
        if (found.hasNext() || matches.hasDropped() || (isFull() && hasUnreadChanges)) {
            next = last;
        }
    }

    /**
     * Returns false if the same log has further matches. Hidden changes must not decide where a page ends. So a full page always has a
     * successor, and a page ends at a hidden change only after a whole batch and the read limit are used up.
     */
    private boolean addReadableMatches(NewestMatches matches) throws IOException {
        List<LoggedChange> found = matches.newestFirst();
        int checked = readable.beginBatch(found);
        for (LoggedChange match : found.subList(0, checked)) {
            if (readable.allows(match)) {
                add(match);
                if (isFull()) {
                    next = match.position();
                    return true;
                }
            }
        }
        if (checked == found.size() && !matches.hasDropped()) {
            return true;
        }
        rest = query.continueAt(found.get(checked - 1).position());
        next = hasReadEnough() ? rest.before() : null;
        return false;
    }

    private boolean isFull() {
        return changes.size() == query.limit() || pageBytes > source.pageBytes();
    }

    private void add(LoggedChange match) throws IOException {
        Txn txn = logs.read(match);
        if (txn == null) {
            return;
        }
        State after = State.of(txn, Long.MAX_VALUE);
        Path path = ZnodeChange.pathOf(txn);
        pageBytes += CHANGE_BYTES + path.length() + after.heapBytes();
        changes.add(new ZnodeChange(
                match.position(),
                match.timeMs,
                match.session,
                Operation.of(match.type),
                path,
                match.cause,
                logs.isConfirmed(match.zxid),
                versionOf(txn),
                after,
                State.NONE));
    }

    private static int versionOf(Txn txn) {
        return switch (txn) {
            case Txn.SetData set -> set.version();
            case Txn.SetAcl set -> set.aversion();
            case Txn.Create _,
                    Txn.Delete _,
                    Txn.Multi _,
                    Txn.Check _,
                    Txn.CreateSession _,
                    Txn.CloseSession _,
                    Txn.Failure _ -> 0;
        };
    }
}
