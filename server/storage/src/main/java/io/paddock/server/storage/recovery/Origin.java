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
 * Records whether Paddock wrote all the data in a directory. ZooKeeper keeps every file by default, and backups rely on that. So Paddock
 * does not purge by default in a directory to which ZooKeeper has written.
 *
 * <p>The record is in the lock file, which moves with the directory and which ZooKeeper never touches. It names the log file that Paddock
 * created last, and is written before that file is created. Paddock leaves no log with a higher zxid, even when it restores an older state.
 * So such a log proves that ZooKeeper has used the directory since.
 *
 * @param ours true if Paddock wrote all the data. Once ZooKeeper has written to the directory, it is false until the directory is emptied.
 * @param lastLog the zxid in the name of the log file that Paddock created last; 0 if there is none
 */
record Origin(boolean ours, long lastLog) {

    private static final Origin SHARED = new Origin(false, 0);
    private static final Pattern PADDOCK_LINE = Pattern.compile("newest log of this server: log\\.([0-9a-f]{16})");
    private static final String SHARED_LINE = "holds data of another server";

    /** Early Paddock releases did not record the origin. They left at most this many preallocated zero bytes at the end of a log. */
    private static final int ZEROS_MAX = 1_280 << 10;

    /** Returns the line for the lock file. Its length is fixed, except that the line for a directory with ZooKeeper's data is shorter. */
    String text() {
        return ours ? String.format("newest log of this server: log.%016x", lastLog) : SHARED_LINE;
    }

    /** @param lockText the content of the lock file; null if there was none, which means that Paddock has never used the directory */
    static Origin of(String lockText, Disk disk, Path directory) throws IOException {
        List<LogFile> logs = LogFile.list(disk, directory);
        long newestLog = logs.isEmpty() ? 0 : logs.get(logs.size() - 1).zxid();
        if (logs.isEmpty() && SnapshotFile.list(disk, directory).isEmpty()) {
            return new Origin(true, 0);
        }
        if (lockText == null || lockText.contains(SHARED_LINE)) {
            return SHARED;
        }
        Matcher known = PADDOCK_LINE.matcher(lockText);
        if (known.find()) {
            long newestPaddockLog = Long.parseLong(known.group(1), 16);
            return newestLog <= newestPaddockLog ? new Origin(true, newestPaddockLog) : SHARED;
        }
        for (LogFile log : logs) {
            if (isPreallocatedByZooKeeper(disk, log)) {
                return SHARED;
            }
        }
        return new Origin(true, newestLog);
    }

    /** True if the log ends in more zeros than Paddock preallocates. ZooKeeper preallocates 64 MB at once. */
    private static boolean isPreallocatedByZooKeeper(Disk disk, LogFile log) throws IOException {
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
