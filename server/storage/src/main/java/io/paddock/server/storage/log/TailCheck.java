package io.paddock.server.storage.log;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.log.LogFileEnd.Kind;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Decides whether a crash explains the unreadable bytes in a log file (storage, section 4.6; hazard H42). Recovery and the tools all use it.
 * Create it before reading the file: a running server may move the {@link FsyncMark} past bytes that were read too early. Immutable.
 */
public final class TailCheck {

    /** Stands for the zxid of the next log if there is none. */
    public static final long NEWEST = -1;

    /** The smallest unit that a disk stores or loses. */
    private static final int SECTOR_BYTES = 512;

    enum Verdict {
        /** The last record is incomplete. */
        TORN,
        /** The disk has stored only parts of a batch. Valid records may follow. */
        UNSYNCED,
        CORRUPT
    }

    private final FsyncMark mark;
    private final long nextLogZxid;

    public TailCheck(Disk disk, Path log, long nextLogZxid) {
        this.mark = FsyncMark.read(disk, log);
        this.nextLogZxid = nextLogZxid;
    }

    /** Looks for the next log in the file's directory. */
    public static TailCheck of(Disk disk, Path log) {
        long zxid = FsyncMark.zxidOf(log);
        try {
            for (LogFile other : LogFile.list(disk, log.toAbsolutePath().getParent())) {
                if (zxid >= 0 && other.zxid() > zxid) {
                    return new TailCheck(disk, log, other.zxid());
                }
            }
        } catch (IOException unreadable) {
            // The user may have access to this file only.
        }
        return new TailCheck(disk, log, NEWEST);
    }

    /** After the reader's last record: returns the offset of corrupt bytes, or -1. A server may be appending to the file. */
    public long corruptOffset(LogFileReader reader, long lastZxid) throws IOException {
        if (!isCorrupt(reader, lastZxid)) {
            return -1;
        }
        // A record that the server was just writing looks corrupt, but only once.
        LogFileReader again = reader.rereadEnd();
        return !again.next() && isCorrupt(again, lastZxid) ? reader.end().offset() : -1;
    }

    private boolean isCorrupt(LogFileReader reader, long lastZxid) throws IOException {
        return !reader.end().complete() && judge(reader, reader.end(), lastZxid) == Verdict.CORRUPT;
    }

    long forcedBytes() {
        return mark.bytes();
    }

    /** Judges an end that is not complete. {@code lastZxid} is the end of the history before it. */
    Verdict judge(LogFileReader reader, LogFileEnd end, long lastZxid) throws IOException {
        boolean durable = end.offset() < mark.bytes();
        if (end.hollow()) {
            boolean unused = end.kind() == Kind.NO_HEADER || (nextLogZxid == NEWEST && !durable);
            return unused ? Verdict.TORN : Verdict.CORRUPT;
        }
        LogFileReader.Found next = reader.findRecordBehind(end, lastZxid);
        if (!durable && mark.perBatch() && nextLogZxid == NEWEST) {
            return isSmallerThanSector(reader, end, next) ? Verdict.CORRUPT : Verdict.UNSYNCED;
        }
        if (durable) {
            // A copy from a running server can be older than its mark. Such a file just stops.
            boolean stops = next == null && end.kind() == Kind.TORN && reader.zerosFrom(mark.bytes() - 1);
            return stops ? Verdict.TORN : Verdict.CORRUPT;
        }
        boolean lastIsUnwritten = end.kind() == Kind.CHECKSUM && end.zerosBehind() && nextLogZxid == NEWEST;
        if (next == null && (end.kind() == Kind.TORN || lastIsUnwritten)) {
            // No gap shows that the last transaction of an epoch is missing.
            boolean endsEpoch = nextLogZxid != NEWEST && Zxid.epoch(nextLogZxid) > Zxid.epoch(lastZxid);
            return endsEpoch && reader.hasIntactLastPayload(end.offset()) ? Verdict.CORRUPT : Verdict.TORN;
        }
        // ZooKeeper leaves a torn batch in place and continues in a new file. It does not move the mark.
        boolean wasNewest = nextLogZxid == NEWEST || nextLogZxid == reader.firstUnreadZxid() || mark.perBatch();
        return wasNewest && lacksSector(reader, end, next) ? Verdict.UNSYNCED : Verdict.CORRUPT;
    }

    /** Whether the flaw is within one record, which neither a sector of garbage nor a sector that ends in zeros explains. */
    private static boolean isSmallerThanSector(LogFileReader reader, LogFileEnd end, LogFileReader.Found next)
            throws IOException {
        if (next == null || end.kind() != Kind.CHECKSUM || next.offset() != reader.claimedEnd(end.offset())) {
            return false;
        }
        for (long to = sectorEnd(end.offset()); to <= next.offset(); to += SECTOR_BYTES) {
            if (to - end.offset() >= SECTOR_BYTES || reader.zerosBetween(to - 1, to)) {
                return false;
            }
        }
        return true;
    }

    private static long sectorEnd(long offset) {
        return (offset / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    /** Whether a sector of the bad record still has the zeros that were there before the record was written. */
    private boolean lacksSector(LogFileReader reader, LogFileEnd end, LogFileReader.Found next) throws IOException {
        if (end.kind() != Kind.TORN && end.kind() != Kind.CHECKSUM) {
            return false;
        }
        // A value can contain zeros. Where valid records may be durable, the zeros must explain a wrong length or end
        // mark.
        boolean anySector = next == null || mark.perBatch();
        long claimedEnd = reader.claimedEnd(end.offset());
        long limit = Math.min(claimedEnd, next == null ? Long.MAX_VALUE : next.offset());
        for (long from = end.offset(); from < limit; ) {
            long to = sectorEnd(from);
            boolean breaksFrame =
                    end.kind() == Kind.TORN && (from < end.offset() + LogFormat.PREFIX_BYTES || to >= claimedEnd);
            // Every record starts with four zeros.
            if ((anySector || breaksFrame) && to - end.offset() > Integer.BYTES && reader.zerosBetween(from, to)) {
                return true;
            }
            from = to;
        }
        return false;
    }
}
