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
 * Reads the log for learners, and remembers how far each connection has come. So the next part needs no search, and a purge can leave the files that
 * are still to be sent. A connection is forgotten when it has read nothing for {@code keepMs}, so nobody has to report its end.
 *
 * <p>Any thread, but one at a time for each connection. The searches wait for the disk.
 */
public final class CatchUpLog {

    private final Disk disk;
    private final Path directory;
    private final long keepMs;
    private final LongSupplier clockMs;
    private final LogIndex index;
    /** By connection. Guarded by this. */
    private final Map<Long, Reader> readers = new HashMap<>();

    public CatchUpLog(Disk disk, Path directory, long keepMs, LongSupplier clockMs) {
        this(disk, directory, keepMs, clockMs, new LogIndex());
    }

    /** The same with an index that the writer of the log fills. */
    public CatchUpLog(Disk disk, Path directory, long keepMs, LongSupplier clockMs, LogIndex index) {
        this.index = index;
        this.disk = disk;
        this.directory = directory;
        this.keepMs = keepMs;
        this.clockMs = clockMs;
    }

    /**
     * Returns all that the learner lacks, or null if that is beyond the limits.
     *
     * @param inTime whether the log may be read any further: the learner hears nothing meanwhile
     * @throws IOException if the log does not give all of it, or not in time
     */
    public LogDiff tryFindDiff(long link, MissingTxnRange lack, LogDiff.Limits limits, BooleanSupplier inTime)
            throws IOException {
        return LogDiff.tryFind(reader(link, lack), lack, limits, inTime);
    }

    /**
     * As {@link #tryFindDiff}, but returns as much of the beginning as the limit on the heap allows, and at least one transaction. Returns null if
     * that would be all, or if the whole lack is beyond one of the other limits.
     */
    public LogPart tryFindPart(long link, MissingTxnRange lack, LogDiff.Limits limits, BooleanSupplier inTime)
            throws IOException {
        return LogPart.tryFind(reader(link, lack), lack, limits, inTime);
    }

    /** Returns the oldest transaction that a learner may still need, or {@link Long#MAX_VALUE}. */
    public synchronized long oldestNeeded() {
        forgetIdle();
        return readers.values().stream()
                .mapToLong(reader -> reader.neededZxid)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private synchronized Reader reader(long link, MissingTxnRange lack) {
        forgetIdle();
        Reader reader = readers.computeIfAbsent(link, first -> new Reader());
        reader.keepFrom(lack.logged().get(0).first());
        return reader;
    }

    private void forgetIdle() {
        long nowMs = clockMs.getAsLong();
        readers.values().removeIf(reader -> nowMs - reader.usedMs > keepMs);
    }

    /** The position of one connection. A connection ends before its server truncates or replaces the log, so the position stays valid. */
    final class Reader {

        private volatile long neededZxid;
        private volatile long usedMs;
        /** The last record of the last part, or null. */
        private volatile LoggedSpans.Position sent;

        LoggedSpans open(MissingTxnRange lack) throws IOException {
            return new LoggedSpans(disk, directory, lack.logged(), sent, index);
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
