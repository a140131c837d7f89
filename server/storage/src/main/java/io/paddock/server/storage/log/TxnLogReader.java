package io.paddock.server.storage.log;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.log.TailCheck.Verdict;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the history in a directory of transaction logs from a position on, across its files, and accepts no hole.
 *
 * <p>What counts as a hole (storage, section 4.6; the writer's half is in {@link TxnLog}):
 *
 * <ol>
 *   <li>Unreadable bytes are the <em>torn tail</em> of a crash only if {@link TailCheck} says so, and the next file
 *       continues right where they start.
 *   <li>A last record with a wrong checksum is a torn tail only in the newest file.
 *   <li>Within one epoch each zxid follows its predecessor; an epoch starts with counter 1, or with 0 where a standalone server of Apache's has counted on. An error may repeat the
 *       zxid before it (storage, hazard H5). A lower zxid must repeat, byte for byte, what an earlier file holds, and is skipped.
 *   <li>An unused file (no header) is passed over: if records are missing because of it, rule 3 finds out.
 * </ol>
 *
 * <p>There are two readers. {@link #recovering} reads a log that nobody writes, follows all rules, and afterwards knows
 * what must be {@linkplain LogRepair repaired} so that a crash can be told from damage the next time, too. {@link
 * #following} may run while the newest file is written: it stops at a record that is being written.
 *
 * <p>Used by one thread.
 */
public final class TxnLogReader implements Closeable {

    /** A file that ended in a torn record, with no record seen behind it so far. */
    record Tear(LogFile log, LogFileEnd end, Verdict verdict) {}

    private final Disk disk;
    private final Path directory;
    private final List<LogFile> logs;
    private final long afterZxid;
    private final long recordBytesMax;
    private final boolean recovering;

    private final List<Tear> tears = new ArrayList<>();
    private final List<Path> unused = new ArrayList<>();

    /** Torn batches in older files, after which ZooKeeper has continued. They are cut while the mark still explains them. */
    private final List<Tear> passedTears = new ArrayList<>();

    /** Null if every file is read from its beginning. */
    private LogIndex index;

    private int nextLog;
    private TailCheck tailCheck;
    private LogFileReader current;

    /** The end of the history so far: covered by the snapshot, or read. Never goes back. */
    private long lastZxid;

    /** Repeats the earlier files while the current one overlaps them; null while it does not. */
    private EarlierRecords earlier;

    private Path newestWithRecords;
    private long recordsEnd;
    private String shortfall;

    private TxnLogReader(Disk disk, Path directory, long afterZxid, long recordBytesMax, boolean recovering)
            throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.afterZxid = afterZxid;
        this.lastZxid = afterZxid;
        this.recordBytesMax = recordBytesMax;
        this.recovering = recovering;
        this.logs = from(LogFile.list(disk, directory), afterZxid + 1);
    }

    /**
     * Reads what follows a snapshot. Nobody writes the log meanwhile.
     *
     * @param afterZxid the zxid of the snapshot: the first record must be its successor
     * @param recordBytesMax a longer record is believed only if it is whole
     */
    public static TxnLogReader recovering(Disk disk, Path directory, long afterZxid, long recordBytesMax)
            throws IOException {
        return new TxnLogReader(disk, directory, afterZxid, recordBytesMax, true);
    }

    /**
     * Reads what follows a transaction while the log is written. The first record that it gives is the successor, or
     * there is none; a hole is reported as damage.
     */
    public static TxnLogReader following(Disk disk, Path directory, long afterZxid) throws IOException {
        return new TxnLogReader(disk, directory, afterZxid, Long.MAX_VALUE, false);
    }

    /** As the other, but it skips what the index shows to be older. */
    public static TxnLogReader following(Disk disk, Path directory, long afterZxid, LogIndex index) throws IOException {
        TxnLogReader reader = following(disk, directory, afterZxid);
        reader.index = index;
        return reader;
    }

    /** Goes to the next record; false at the end of the history. */
    public boolean next() throws IOException {
        while (true) {
            if (current == null && !openNext()) {
                return false;
            }
            if (current.next()) {
                if (accept()) {
                    return true;
                }
            } else {
                LogFileReader done = current;
                current = null;
                earlier = closed(earlier);
                try (done) {
                    onEnd(done);
                }
            }
        }
    }

    public long zxid() {
        return current.zxid();
    }

    /** A copy of the record's payload. */
    public byte[] payload() {
        return current.payload();
    }

    /** Where the record stands, for messages. */
    public Path file() {
        return current.log().path();
    }

    public long offset() {
        return current.offset();
    }

    /** The end of the history that was read, or the zxid that it was to start after. */
    public long lastZxid() {
        return lastZxid;
    }

    /** The last file, whatever it holds; null if there is none. */
    public Path newestFile() {
        return logs.isEmpty() ? null : logs.get(logs.size() - 1).path();
    }

    /** The last file that holds a record, or null: it may hold some that nobody has forced yet. */
    Path newestWithRecords() {
        return newestWithRecords;
    }

    /** Where the records of {@link #newestWithRecords} end. */
    long recordsEnd() {
        return recordsEnd;
    }

    /** After the last record: a warning if a log stops before its mark without having been truncated; otherwise null. */
    public String shortfall() {
        return shortfall;
    }

    /** After the last record, and before a repair: whether fsynced records are missing at the end. */
    public boolean endsBeforeMark() throws IOException {
        return FsyncMark.isAheadOf(disk, directory, this);
    }

    /** After the last record: the files that end in an incomplete record, which was never acknowledged. */
    List<Tear> tears() {
        return Stream.concat(passedTears.stream(), tears.stream()).toList();
    }

    /** After the last record: the files that were created and never written. */
    List<Path> unused() {
        return unused;
    }

    @Override
    public void close() throws IOException {
        earlier = closed(earlier);
        if (current != null) {
            current.close();
            current = null;
        }
    }

    /** All files with this zxid in their name or a later one, and the one before them (storage, section 4.8). */
    private static List<LogFile> from(List<LogFile> all, long zxid) {
        int first = 0;
        while (first < all.size() && all.get(first).zxid() < zxid) {
            first++;
        }
        long start = first == 0 ? zxid : all.get(first - 1).zxid();
        return all.stream().filter(log -> log.zxid() >= start).toList();
    }

    private boolean openNext() throws IOException {
        if (nextLog == logs.size()) {
            return false;
        }
        LogFile log = logs.get(nextLog++);
        if (recovering) {
            refuseIfNotNext(log.zxid(), log, 0);
        }
        tailCheck = new TailCheck(
                disk,
                log.path(),
                nextLog == logs.size() ? TailCheck.NEWEST : logs.get(nextLog).zxid());
        current = new LogFileReader(disk, log, recordBytesMax);
        if (index != null) {
            current.skipTo(index.offsetUpTo(log.path(), afterZxid));
        }
        return true;
    }

    /** True if the record continues the history; false if it is to be skipped. */
    private boolean accept() throws IOException {
        newestWithRecords = current.log().path();
        recordsEnd = current.offset() + LogFormat.FRAME_BYTES + current.payloadBytes();
        unused.clear();
        long zxid = current.zxid();
        if (recovering && !tears.isEmpty()) {
            settleTears(zxid);
        }
        if (zxid <= afterZxid && lastZxid == afterZxid) {
            return false;
        }
        if (follows(zxid)) {
            earlier = closed(earlier);
            lastZxid = zxid;
            return true;
        }
        if (zxid > lastZxid) {
            throw LogCorruptionErrors.gap(current.log(), current.offset(), lastZxid, zxid);
        }
        if (zxid == lastZxid && current.type() == -1) {
            return true;
        }
        if (earlier == null) {
            earlier = new EarlierRecords(logs.subList(0, nextLog - 1));
        }
        if (!earlier.hold(current)) {
            throw LogCorruptionErrors.backwards(current.log(), current.offset(), lastZxid, zxid);
        }
        return false;
    }

    private boolean follows(long zxid) {
        return zxid == lastZxid + 1 || Zxid.epoch(zxid) > Zxid.epoch(lastZxid) && Zxid.counter(zxid) == 1;
    }

    /** A record was found behind torn ones: they are harmless if it takes their place. */
    private void settleTears(long zxid) {
        refuseIfNotNext(zxid, current.log(), current.offset());
        for (Tear tear : tears) {
            if (tear.verdict == Verdict.UNSYNCED) {
                passedTears.add(tear);
            }
        }
        tears.clear();
    }

    private void refuseIfNotNext(long zxid, LogFile where, long offset) {
        if (!tears.isEmpty() && zxid > lastZxid && !follows(zxid)) {
            Tear tear = tears.get(0);
            throw LogCorruptionErrors.inLog(
                    tear.log,
                    tear.end,
                    lastZxid,
                    "the newer log " + where.path().getFileName() + " continues with " + Zxid.toHex(zxid)
                            + (offset == 0 ? "" : " at byte " + offset));
        }
    }

    private void onEnd(LogFileReader reader) throws IOException {
        LogFileEnd end = reader.end();
        if (end.offset() < tailCheck.forcedBytes() && end.kind() != LogFileEnd.Kind.CLEAN) {
            shortfall = reader.log().path() + " ends at byte " + end.offset() + ", but " + markText()
                    + ". This is normal for a copy from a running server. Otherwise the disk has lost"
                    + " acknowledged writes: check that it honours fsync";
        }
        if (end.complete()) {
            return;
        }
        long lastGood = Math.max(lastZxid, reader.zxid());
        if (!recovering) {
            if (tailCheck.corruptOffset(reader, lastGood) >= 0) {
                throw corruption(reader, lastGood);
            }
            return;
        }
        Verdict verdict = tailCheck.judge(reader, end, lastGood);
        if (verdict == Verdict.CORRUPT) {
            throw corruption(reader, lastGood);
        } else if (end.hollow()) {
            unused.add(reader.log().path());
        } else {
            tears.add(new Tear(reader.log(), end, verdict));
        }
    }

    private DamagedData corruption(LogFileReader reader, long lastGood) throws IOException {
        LogFileReader.Found found = reader.findRecordBehindEnd(lastGood);
        String evidence = null;
        if (found != null) {
            evidence = "the valid transaction " + Zxid.toHex(found.zxid()) + " follows at byte " + found.offset();
        } else if (reader.end().offset() < tailCheck.forcedBytes()) {
            evidence = markText();
        } else if (nextLog < logs.size()) {
            LogFile next = logs.get(nextLog);
            evidence = "the newer log " + next.path().getFileName() + " holds transactions from "
                    + Zxid.toHex(next.zxid()) + " on";
        }
        return LogCorruptionErrors.inLog(reader.log(), reader.end(), lastGood, evidence);
    }

    private String markText() {
        return FsyncMark.NAME + " records that " + tailCheck.forcedBytes() + " bytes were fsynced";
    }

    private static EarlierRecords closed(EarlierRecords records) throws IOException {
        if (records != null) {
            records.close();
        }
        return null;
    }

    /** The records of the files before the current one, gone through once more beside it. */
    private final class EarlierRecords implements Closeable {
        private final List<LogFile> files;
        private int nextFile;
        private LogFileReader reader;

        EarlierRecords(List<LogFile> files) {
            this.files = files;
        }

        /** Whether the next record with this zxid is the same, byte for byte. */
        boolean hold(LogFileReader record) throws IOException {
            while (true) {
                if (reader == null) {
                    if (nextFile == files.size()) {
                        return false;
                    }
                    reader = new LogFileReader(disk, files.get(nextFile++), recordBytesMax);
                }
                if (!reader.next()) {
                    reader.close();
                    reader = null;
                } else if (reader.zxid() == record.zxid()) {
                    return reader.payloadEquals(record);
                } else if (reader.zxid() > record.zxid()) {
                    return false;
                }
            }
        }

        @Override
        public void close() throws IOException {
            if (reader != null) {
                reader.close();
            }
        }
    }
}
