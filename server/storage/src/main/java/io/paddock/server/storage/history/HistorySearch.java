package io.paddock.server.storage.history;

import io.paddock.common.Path;
import io.paddock.server.storage.history.HistoryPage.Gap;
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
    private LiveEphemerals ephemerals;
    private long pageBytes;
    private long transactions;

    /** Null until the page is full. */
    private Position next;

    private HistorySearch(HistorySource source, HistoryQuery query, RetainedLogs logs) {
        this.source = source;
        this.query = query;
        this.logs = logs;
    }

    public static HistoryPage run(HistorySource source, HistoryQuery query) throws IOException {
        try (RetainedLogs logs = new RetainedLogs(source)) {
            return new HistorySearch(source, query, logs).page();
        }
    }

    private HistoryPage page() throws IOException {
        int log = logs.logOf(query.before().zxid());
        while (log >= logs.oldest() && next == null && ephemerals == null) {
            long counted = logs.transactions();
            NewestMatches matches = newMatches();
            logs.scan(log, query.before().zxid(), matches);
            unrelatedLogs.set(log, !matches.metPath());
            if (matches.metUnlistedClose()) {
                counted = logs.transactions();
                matches = scanFromOldest(log);
            }
            transactions += logs.transactions() - counted;
            addMatches(matches, ephemerals == null && log > logs.oldest());
            if (next == null
                    && ephemerals == null
                    && log > logs.oldest()
                    && logs.bytesRead() > source.pageReadBytes()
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
        List<ZnodeChange> complete = new PreviousStates(source, logs, query, unrelatedLogs).addTo(changes);
        return new HistoryPage(
                complete, next, oldest, gaps, ephemerals == null ? List.of() : ephemerals.warnings(from), transactions);
    }

    private NewestMatches newMatches() {
        return new NewestMatches(query, query.limit() - changes.size(), source.pageBytes());
    }

    /** Scans the logs from oldest to newest, because only that order reveals which ephemerals a session had when it closed. */
    private NewestMatches scanFromOldest(int newestLog) throws IOException {
        NewestMatches matches = newMatches();
        boolean started = false;
        for (int log = logs.oldest(); log <= newestLog; log++) {
            if (!started) {
                matches = newMatches();
                ephemerals = new LiveEphemerals(query, logs.snapshots(), source.memoryBytes(), matches);
                ephemerals.onGap(logs.firstZxid(log));
            }
            started = logs.scan(log, query.before().zxid(), ephemerals);
        }
        return matches;
    }

    private void addMatches(NewestMatches matches, boolean hasOlderLogs) throws IOException {
        Iterator<LoggedChange> found = matches.newestFirst();
        Position last = null;
        while (found.hasNext() && pageBytes <= source.pageBytes()) {
            LoggedChange match = found.next();
            last = new Position(match.zxid, match.index);
            Txn txn = logs.read(match);
            if (txn != null) {
                add(match, last, txn);
            }
        }
        boolean full = changes.size() == query.limit() || pageBytes > source.pageBytes();
        if (found.hasNext() || matches.hasDropped() || (full && hasOlderLogs)) {
            next = last;
        }
    }

    private void add(LoggedChange match, Position position, Txn txn) throws IOException {
        State after = State.of(txn, Long.MAX_VALUE);
        Path path = pathOf(txn);
        pageBytes += CHANGE_BYTES + path.length() + after.heapBytes();
        changes.add(new ZnodeChange(
                position,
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
