package io.paddock.server.storage.recovery;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.DiskFile;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records whether Paddock wrote all the data in a directory. ZooKeeper keeps every file by default, and backups rely on
 * that. So Paddock does not purge by default in a directory to which ZooKeeper has written.
 *
 * <p>The record is in the lock file, which moves with the directory and which ZooKeeper never touches. It names the log
 * that Paddock started last, and is written before that log is created. That log is the newest, even after an older
 * state was restored. So a newer log proves that another product has used the directory since.
 *
 * @param ours false once another product has written here, for as long as the directory holds data
 * @param lastLog the zxid in the name of the log that Paddock started last; 0 if there is none
 */
record Origin(boolean ours, long lastLog) {

    private static final Origin SHARED = new Origin(false, 0);
    private static final Pattern OURS = Pattern.compile("newest log of this server: log\\.([0-9a-f]{16})");
    private static final String OTHERS = "holds data of another server";

    /** The servers before this record was kept never had more zeros than this behind their records. */
    private static final int ZEROS_MAX = 1_280 << 10;

    /** A line that always has the same length, or is shorter. */
    String text() {
        return ours ? String.format("newest log of this server: log.%016x", lastLog) : OTHERS;
    }

    /** @param lockText what the lock file says; null if there was none, so that none of our servers was here */
    static Origin of(String lockText, Disk disk, Path directory) throws IOException {
        List<LogFile> logs = LogFile.list(disk, directory);
        long newestLog = logs.isEmpty() ? 0 : logs.get(logs.size() - 1).zxid();
        if (logs.isEmpty() && SnapshotFile.list(disk, directory).isEmpty()) {
            return new Origin(true, 0);
        }
        if (lockText == null || lockText.contains(OTHERS)) {
            return SHARED;
        }
        Matcher known = OURS.matcher(lockText);
        if (known.find()) {
            long newestOfOurs = Long.parseLong(known.group(1), 16);
            return newestLog <= newestOfOurs ? new Origin(true, newestOfOurs) : SHARED;
        }
        for (LogFile log : logs) {
            if (isPreallocatedByOthers(disk, log)) {
                return SHARED;
            }
        }
        return new Origin(true, newestLog);
    }

    /** Others make a log 64 MB long at once. */
    private static boolean isPreallocatedByOthers(Disk disk, LogFile log) throws IOException {
        try (DiskFile file = disk.read(log.path())) {
            long from = file.size() - ZEROS_MAX - 1;
            if (from < 0) {
                return false;
            }
            ByteBuffer end = ByteBuffer.allocate(ZEROS_MAX + 1);
            while (end.hasRemaining() && file.read(from + end.position(), end) > 0) {}
            for (byte b : end.array()) {
                if (b != 0) {
                    return false;
                }
            }
            return true;
        }
    }
}
