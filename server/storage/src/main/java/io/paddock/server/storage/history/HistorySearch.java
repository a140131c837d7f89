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
    private final BitSet unrelatedLogs = new BitSet();

    /** Null if the user may see all changes. */
    private final ReadableChanges readable;

    /** Selects the changes that the search has not examined yet. */
    private HistoryQuery rest;

    private LiveEphemerals ephemerals;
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
        int log = logs.logOf(query.before().zxid());
        while (log >= oldestLog() && next == null) {
            NewestMatches matches = findMatches(log);
            boolean hasOlderLogs = ephemerals == null && log > oldestLog();
            if (readable == null) {
                addMatches(matches, hasOlderLogs);
            } else if (!addReadableMatches(matches)) {
                continue;
            }
            if (ephemerals != null) {
                break;
            } else if (next == null
                    && hasOlderLogs
                    && hasReadEnough()
                    && logs.firstZxid(log) < query.before().zxid()) {
                next = new Position(logs.firstZxid(log), 0);
            }
            log--;
        }
        // Read this first, so that a purge during the lookups below does not shorten the reported range.
        HistoryPage.Oldest oldest = logs.oldestTransaction();
        long from = next == null ? 0 : next.zxid();
        long visibleFrom = Math.max(from, oldest == null ? 0 : oldest.zxid() - 1);
        List<Gap> gaps = logs.gaps().values().stream()
                .filter(gap -> gap.before() > visibleFrom
                        && gap.after() < query.before().zxid())
                .toList();
        List<String> warnings = new ArrayList<>(ephemerals == null ? List.of() : ephemerals.warnings(from));
        if (next == null && oldestLog() > logs.oldest()) {
            warnings.add("Only an operator can search the changes before zxid "
                    + Zxid.toHex(logs.firstZxid(oldestLog())) + ", because checking their ACLs would take too long.");
        }
        List<ZnodeChange> complete = new PreviousStates(source, logs, query, unrelatedLogs).addTo(changes);
        return new HistoryPage(complete, next, oldest, gaps, warnings, transactions);
    }

    private int oldestLog() {
        return readable == null ? logs.oldest() : Math.max(logs.oldest(), readable.oldestLog());
    }

    private boolean hasReadEnough() {
        return logs.bytesRead() + logs.snapshots().bytesRead() > source.pageReadBytes();
    }

    /** The result also covers all older logs if {@link #ephemerals} is not null afterwards. */
    private NewestMatches findMatches(int log) throws IOException {
        long counted = logs.transactions();
        NewestMatches matches = newMatches();
        if (ephemerals == null) { // Otherwise the rest can end before this log, which would then look unrelated.
            scanFromNewest(log, matches);
        }
        if (matches.metUnlistedClose() || ephemerals != null) {
            counted = logs.transactions();
            matches = scanFromOldest(log);
        }
        transactions += logs.transactions() - counted;
        return matches;
    }

    /** Reads only as much of the log's end as the matches need. */
    private void scanFromNewest(int log, NewestMatches matches) throws IOException {
        for (Segment segment : logs.segments(log, rest.before().zxid())) {
            logs.scan(segment, matches);
            matches.endSegment();
            if (segment.start().offset() == 0) {
                unrelatedLogs.set(log, !matches.metPath());
            } else if (matches.hasDropped()
                    || matches.metUnlistedClose()
                    || segment.start().hasNothingBeforeWithin(query.sinceMs(), query.untilMs())) {
                return;
            }
        }
    }

    private NewestMatches newMatches() {
        int limit = readable == null ? query.limit() - changes.size() : ReadableChanges.BATCH_CHANGES;
        return new NewestMatches(rest, readable, limit, source.pageBytes());
    }

    /** Scans the logs from oldest to newest, because only that order reveals which ephemerals a session had when it closed. */
    private NewestMatches scanFromOldest(int newestLog) throws IOException {
        NewestMatches matches = newMatches();
        boolean started = false;
        for (int log = oldestLog(); log <= newestLog; log++) {
            if (!started) {
                matches = newMatches();
                ephemerals = new LiveEphemerals(rest, logs.snapshots(), source.memoryBytes(), matches);
                ephemerals.onGap(logs.firstZxid(log));
            }
            started = logs.scan(log, rest.before().zxid(), ephemerals);
        }
        return matches;
    }

    private void addMatches(NewestMatches matches, boolean hasOlderLogs) throws IOException {
        Iterator<LoggedChange> found = matches.newestFirst().iterator();
        Position last = null;
        while (found.hasNext() && pageBytes <= source.pageBytes()) {
            LoggedChange match = found.next();
            last = match.position();
            add(match);
        }
        if (found.hasNext() || matches.hasDropped() || (isFull() && hasOlderLogs)) {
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
        Path path = pathOf(txn);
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

    private static Path pathOf(Txn txn) {
        if (txn instanceof Txn.Create create) {
            return create.path();
        } else if (txn instanceof Txn.SetData set) {
            return set.path();
        }
        return txn instanceof Txn.SetAcl set ? set.path() : ((Txn.Delete) txn).path();
    }

    private static int versionOf(Txn txn) {
        if (txn instanceof Txn.SetData set) {
            return set.version();
        }
        return txn instanceof Txn.SetAcl set ? set.aversion() : 0;
    }
}
