package io.paddock.server.storage.transfer;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.log.LogIndex;
import io.paddock.server.zab.peer.MissingTxnRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Reads the transaction log on disk for learners that are catching up. A long range of transactions is sent in several parts
 * ({@link LogPart}). This class remembers each connection's position in the log, so that the next part needs no search, and so that a purge
 * can keep the files that are still to be sent. A connection is forgotten when it has read nothing for {@code keepMs}, so callers need not
 * report that it has closed.
 *
 * <p>Thread-safe, but only one thread at a time may use a given connection. The searches block on disk I/O.
 */
public final class CatchUpLog {

    private final Disk disk;
    private final Path directory;
    private final long keepMs;
    private final LongSupplier clockMs;
    private final LogIndex index;
    /** The readers by connection ID. Guarded by {@code this}. */
    private final Map<Long, Reader> readers = new HashMap<>();

    public CatchUpLog(Disk disk, Path directory, long keepMs, LongSupplier clockMs) {
        this(disk, directory, keepMs, clockMs, new LogIndex());
    }

    /** Like the other constructor, but uses an index that the log's writer maintains. */
    public CatchUpLog(Disk disk, Path directory, long keepMs, LongSupplier clockMs, LogIndex index) {
        this.index = index;
        this.disk = disk;
        this.directory = directory;
        this.keepMs = keepMs;
        this.clockMs = clockMs;
    }

    /**
     * Returns a DIFF with all transactions that the learner lacks, or null if it would exceed the limits.
     *
     * @param inTime returns false when the search has taken too long. The time is limited because the learner receives nothing during the
     *     search.
     * @throws IOException if the log lacks any of the transactions, or the search takes too long
     */
    public LogDiff tryFindDiff(
            long connectionId, MissingTxnRange missing, LogDiff.Limits limits, BooleanSupplier inTime)
            throws IOException {
        return LogDiff.tryFind(reader(connectionId, missing), missing, limits, inTime);
    }

    /**
     * Like {@link #tryFindDiff}, but returns only the first transactions: as many as the heap limit allows, and at least one. Returns null
     * if that part would be the whole range, or if the whole range exceeds one of the other limits.
     */
    public LogPart tryFindPart(
            long connectionId, MissingTxnRange missing, LogDiff.Limits limits, BooleanSupplier inTime)
            throws IOException {
        return LogPart.tryFind(reader(connectionId, missing), missing, limits, inTime);
    }

    /** Returns the oldest transaction that a learner may still need, or {@link Long#MAX_VALUE}. */
    public synchronized long oldestNeeded() {
        forgetIdle();
        return readers.values().stream()
                .mapToLong(reader -> reader.neededZxid)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private synchronized Reader reader(long connectionId, MissingTxnRange missing) {
        forgetIdle();
        Reader reader = readers.computeIfAbsent(connectionId, first -> new Reader());
        reader.keepFrom(missing.logged().get(0).first());
        return reader;
    }

    private void forgetIdle() {
        long nowMs = clockMs.getAsLong();
        readers.values().removeIf(reader -> nowMs - reader.usedMs > keepMs);
    }

    /** The position of one connection. A connection closes before its server truncates or replaces the log, so the position stays valid. */
    final class Reader {

        private volatile long neededZxid;
        private volatile long usedMs;
        /** The last record of the last part, or null. */
        private volatile LoggedSpans.Position sent;

        LoggedSpans open(MissingTxnRange missing) throws IOException {
            return new LoggedSpans(disk, directory, missing.logged(), sent, index);
        }

        void keepFrom(long zxid) {
            neededZxid = zxid;
            usedMs = clockMs.getAsLong();
        }

        void onSent(LoggedSpans.Position last) {
            sent = last;
        }

        boolean hasSent() {
            return sent != null;
        }
    }
}
