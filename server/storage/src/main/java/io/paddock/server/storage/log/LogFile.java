package io.paddock.server.storage.log;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.FileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The name of a transaction log: {@code log.<hex zxid of its first record>}. Names like {@code
 * log.5.bak} are of copies that somebody made: they are strays, and not read (storage, hazard H9).
 */
public record LogFile(Path path, long zxid) {

    static final String PREFIX = "log.";

    static LogFile in(Path directory, long zxid) {
        return new LogFile(directory.resolve(PREFIX + Long.toHexString(zxid)), zxid);
    }

    /** Whether a server gives this name to a log. */
    public static boolean isNamed(String name) {
        return FileName.isWritten(name, PREFIX, "");
    }

    /** All logs of a directory in the order of their zxids. */
    public static List<LogFile> list(Disk disk, Path directory) throws IOException {
        List<LogFile> logs = new ArrayList<>();
        for (String name : disk.list(directory)) {
            if (isNamed(name)) {
                LogFile log = named(directory, name);
                if (!isRenamedCopy(disk, log)) {
                    logs.add(log);
                }
            }
        }
        logs.sort(Comparator.comparingLong(LogFile::zxid));
        return logs;
    }

    /** Returns the last file of {@link #list}, or null. Opens no older file. */
    static LogFile newest(Disk disk, Path directory) throws IOException {
        List<LogFile> newestFirst = disk.list(directory).stream()
                .filter(LogFile::isNamed)
                .map(name -> named(directory, name))
                .sorted(Comparator.comparingLong(LogFile::zxid).reversed())
                .toList();
        for (LogFile log : newestFirst) {
            if (!isRenamedCopy(disk, log)) {
                return log;
            }
        }
        return null;
    }

    /** The file of a name that {@link #isNamed} knows. */
    static LogFile named(Path directory, String name) {
        return new LogFile(directory.resolve(name), FileName.of(name).zxid());
    }

    /** Names that the original would take for logs and that we leave alone. */
    public static List<String> strays(Disk disk, Path directory) throws IOException {
        List<String> strays = new ArrayList<>();
        for (String name : disk.list(directory)) {
            if (FileName.of(name).names("log") && (!isNamed(name) || isRenamedCopy(disk, named(directory, name)))) {
                strays.add(name);
            }
        }
        return strays;
    }

    /** Returns the wall clock time of the first transaction, without verifying it; 0 if the file is empty or gone. */
    public long firstTimeMs(Disk disk) throws IOException {
        int timeAt = LogFormat.HEADER_BYTES + LogFormat.PREFIX_BYTES + LogFormat.ZXID_OFFSET + Long.BYTES;
        ByteBuffer time = disk.tryRead(path, timeAt, Long.BYTES);
        return time == null ? 0 : time.getLong(0);
    }

    /** Whether the log begins with another transaction than its name says. One that cannot be read is no copy, but damaged. */
    private static boolean isRenamedCopy(Disk disk, LogFile log) throws IOException {
        int zxidAt = LogFormat.HEADER_BYTES + LogFormat.PREFIX_BYTES + LogFormat.ZXID_OFFSET;
        ByteBuffer zxid = disk.tryRead(log.path(), zxidAt, Long.BYTES);
        if (zxid == null) {
            return disk.isFolder(log.path());
        }
        if (zxid.getLong(0) == log.zxid()) {
            return false;
        }
        try (LogFileReader reader = new LogFileReader(disk, log, Long.MAX_VALUE)) {
            return reader.next() && reader.zxid() != log.zxid();
        }
    }
}
