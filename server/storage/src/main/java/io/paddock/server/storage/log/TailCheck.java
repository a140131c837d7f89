package io.paddock.server.storage.log;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.log.LogFileEnd.Kind;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Decides whether unreadable bytes in a log file are an incomplete write from a crash, or corruption (storage, section 4.6; hazard H42).
 * The main evidence is the {@link FsyncMark}, which records how much of the log was fsynced. Used at server startup and by the tools.
 *
 * <p>Create the check before reading the file, because a running server may advance the {@link FsyncMark} past bytes that were incomplete
 * when they were read. Immutable.
 */
public final class TailCheck {

    /** The value of {@code nextLogZxid} if there is no next log. */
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

    /** Creates a check, and searches the file's directory for the next log. */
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

    /**
     * Returns the offset of corrupt bytes, or -1 if there are none. Call after the reader's last record. A server may be appending to the
     * file.
     */
    public long corruptOffset(LogFileReader reader, long lastZxid) throws IOException {
        if (!isCorrupt(reader, lastZxid)) {
            return -1;
        }
        // A record that the server was still writing looks corrupt on the first read only.
        LogFileReader again = reader.rereadEnd();
        return !again.next() && isCorrupt(again, lastZxid) ? reader.end().offset() : -1;
    }

    private boolean isCorrupt(LogFileReader reader, long lastZxid) throws IOException {
        return !reader.end().complete() && judge(reader, reader.end(), lastZxid) == Verdict.CORRUPT;
    }

    long forcedBytes() {
        return mark.bytes();
    }

    /** Classifies an incomplete end of the file. {@code lastZxid} is the last zxid before that end. */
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
            // A log that was copied from a running server can be older than its mark. Such a file simply ends early.
            boolean stops = next == null && end.kind() == Kind.TORN && reader.zerosFrom(mark.bytes() - 1);
            return stops ? Verdict.TORN : Verdict.CORRUPT;
        }
        boolean lastIsUnwritten = end.kind() == Kind.CHECKSUM && end.zerosBehind() && nextLogZxid == NEWEST;
        if (next == null && (end.kind() == Kind.TORN || lastIsUnwritten)) {
            // If the last transaction of an epoch is missing, no gap in the zxids reveals it.
            boolean endsEpoch = nextLogZxid != NEWEST && Zxid.epoch(nextLogZxid) > Zxid.epoch(lastZxid);
            return endsEpoch && reader.hasIntactLastPayload(end.offset()) ? Verdict.CORRUPT : Verdict.TORN;
        }
        // ZooKeeper leaves a torn batch in place and continues in a new file. It does not update the mark.
        boolean wasNewest = nextLogZxid == NEWEST || nextLogZxid == reader.firstUnreadZxid() || mark.perBatch();
        return wasNewest && lacksSector(reader, end, next) ? Verdict.UNSYNCED : Verdict.CORRUPT;
    }

    /**
     * True if a single record is wrong, and a lost disk sector cannot be the cause. A crash could have left either a whole sector of
     * garbage in the record, or a sector that ends in zeros.
     */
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
        // Znode data can contain zeros too. So if valid records follow and may have been fsynced, a sector of zeros
        // counts as unwritten only if it explains a wrong length or end mark.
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
