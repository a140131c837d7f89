package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import java.io.IOException;
import java.nio.file.Path;

/** Finds where the records of a log file end. The file must not be written concurrently. */
public final class LogExtent {

    private LogExtent() {}

    /** Whether the file is intact to its end and has no transaction after that zxid. */
    public static boolean endsBy(Disk disk, LogFile log, long zxid) throws IOException {
        return endOffset(disk, log, zxid) >= 0;
    }

    /** Whether the file is intact and has no record. */
    static boolean isEmpty(Disk disk, LogFile log) throws IOException {
        return endsBy(disk, log, -1);
    }

    /** Returns where the records end, or -1 unless the file is intact and its last transaction has that zxid. */
    static long endAfter(Disk disk, LogFile log, long zxid) throws IOException {
        try (LogFileReader reader = new LogFileReader(disk, log, Long.MAX_VALUE)) {
            boolean isLast = false;
            while (reader.next()) {
                isLast = reader.zxid() == zxid;
            }
            return isLast && reader.end().complete() ? reader.end().offset() : -1;
        }
    }

    /** Removes the preallocated zeros after the last record. Does nothing if the file is not intact. */
    public static void trim(Disk disk, LogFile log) throws IOException {
        long end = endOffset(disk, log, Long.MAX_VALUE);
        if (end >= 0) {
            try (DiskFile file = disk.edit(log.path())) {
                file.truncate(end);
                file.force();
            }
        }
    }

    /**
     * Removes the records from that offset on. First lowers the durable length in the {@link FsyncMark}. An interrupted truncation can
     * leave a hole at the offset, which would otherwise look like corruption of fsynced data.
     */
    public static void truncate(Disk disk, Path log, long offset) throws IOException {
        if (FsyncMark.read(disk, log).bytes() > offset) {
            FsyncMarkWriter.set(disk, log, offset);
        }
        try (DiskFile file = disk.edit(log)) {
            file.truncate(offset);
            file.force();
        }
    }

    /** Returns -1 if the file is not intact, or has a later transaction. */
    private static long endOffset(Disk disk, LogFile log, long zxidMax) throws IOException {
        try (LogFileReader reader = new LogFileReader(disk, log, Long.MAX_VALUE)) {
            while (reader.next()) {
                if (reader.zxid() > zxidMax) {
                    return -1;
                }
            }
            return reader.end().complete() ? reader.end().offset() : -1;
        }
    }
}
