package io.paddock.server.storage.transfer;

import io.paddock.common.Zxid;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.DiskInputStream;
import io.paddock.server.storage.io.DiskOutputStream;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.log.LogCopy;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.log.LogFileReader;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves a copy of the transactions that this server has and its leader lacks, before a truncation or the leader's snapshot removes them.
 * Usually they are the last, uncommitted proposals of a failed leader. They can also be acknowledged writes, if an operator has forced the
 * ensemble to start without this server. This server cannot distinguish the two cases, so it treats them alike. No server reads the copies.
 *
 * <p>Used once, by the log thread.
 */
final class DivergedHistory {

    /** Most copies are tiny and come from ordinary failovers. The limit is high, so that they do not quickly displace an important copy. */
    static final int COPIES_MAX = 100;

    private static final Logger LOG = LoggerFactory.getLogger(DivergedHistory.class);

    private static final String PREFIX = "paddock.diverged-";
    private static final Pattern NAME = Pattern.compile("(?:" + Pattern.quote(FileName.UNFINISHED) + ")?"
            + Pattern.quote(PREFIX) + "([0-9]{1,18})-(?:log|snapshot\\..*)");

    /** A copy may use 1/8 of the free space. The sync with the leader needs the rest. */
    private static final int FREE_SPACE_DIVISOR = 8;

    private static final int PROGRESS_BYTES = 4 << 20;

    private final Disk disk;
    private final DataDirs directories;
    private final long afterZxid;
    private final Runnable onProgress;
    private final List<Path> copies = new ArrayList<>();
    private long bytesLeft;
    private boolean isComplete = true;

    DivergedHistory(Disk disk, DataDirs directories, long afterZxid, Runnable onProgress) {
        this.onProgress = onProgress;
        this.disk = disk;
        this.directories = directories;
        this.afterZxid = afterZxid;
    }

    /**
     * Writes the copy. A failure is only logged, so that this server can still join its ensemble.
     *
     * @param promisedBytes the part of the free space that the leader's snapshot is about to take
     */
    void save(long promisedBytes) {
        String problem;
        try {
            NavigableMap<Long, List<Path>> earlier = listCopies();
            String name = PREFIX + (earlier.isEmpty() ? 1 : earlier.lastKey() + 1) + "-";
            bytesLeft = Math.max(0, disk.freeBytes(directories.logs()) - promisedBytes) / FREE_SPACE_DIVISOR;
            copySnapshot(name);
            copyLog(directories.logs().resolve(name + "log"));
            removeOldest(earlier);
            problem = isComplete ? "" : " The copy is incomplete, because the disk has too little space.";
        } catch (IOException e) {
            problem = " The copy is incomplete: " + e.getMessage() + ".";
        }
        LOG.warn(
                "The leader lacks this server's transactions after zxid {}, so this server removes them. A copy is in {}.{}\n"
                        + "  After an ordinary failover, no client has seen them succeed. If the ensemble was forced to start without"
                        + " this server, acknowledged writes are lost: see docs/runbooks/no-quorum.md",
                Zxid.toHex(afterZxid),
                copies,
                problem);
    }

    private NavigableMap<Long, List<Path>> listCopies() throws IOException {
        NavigableMap<Long, List<Path>> byNumber = new TreeMap<>();
        for (String name : disk.list(directories.logs())) {
            Matcher matcher = NAME.matcher(name);
            if (matcher.matches()) {
                byNumber.computeIfAbsent(Long.parseLong(matcher.group(1)), number -> new ArrayList<>())
                        .add(directories.logs().resolve(name));
            }
        }
        return byNumber;
    }

    /** Deletes the oldest copies, so that the earlier copies use at most twice the space that is allowed for a new copy. */
    private void removeOldest(NavigableMap<Long, List<Path>> earlier) throws IOException {
        long allowedBytes = 2 * (disk.freeBytes(directories.logs()) / FREE_SPACE_DIVISOR);
        int count = 1;
        for (List<Path> files : earlier.descendingMap().values()) {
            count++;
            for (Path file : files) {
                allowedBytes -= disk.size(file);
                if (count > COPIES_MAX || allowedBytes < 0) {
                    LOG.info("Removing the old copy {}", file);
                    disk.delete(file);
                }
            }
        }
    }

    /** Copies the newest snapshot if it contains diverged transactions, because the log before it may have been purged. */
    private void copySnapshot(String name) throws IOException {
        List<SnapshotFile> snapshots = SnapshotFile.list(disk, directories.snapshots());
        if (snapshots.isEmpty() || snapshots.get(0).zxid() <= afterZxid) {
            return;
        }
        Path newest = snapshots.get(0).path();
        if (tryReserve(disk.size(newest))) {
            Path target = directories.logs().resolve(name + newest.getFileName());
            try (InputStream in = new DiskInputStream(disk.read(newest));
                    OutputStream out = new DiskOutputStream(disk.create(target), onProgress)) {
                in.transferTo(out);
            } catch (IOException e) {
                disk.deleteIfExists(target);
                throw e;
            }
            copies.add(target);
        }
    }

    private void copyLog(Path target) throws IOException {
        List<LogFile> logs = LogFile.list(disk, directories.logs());
        try (LogCopy copy = new LogCopy(disk, target, null)) {
            for (int i = 0; i < logs.size(); i++) {
                boolean endsEarlier = i + 1 < logs.size() && logs.get(i + 1).zxid() <= afterZxid + 1;
                if (!endsEarlier && !tryAppend(logs.get(i), copy)) {
                    break;
                }
            }
            copy.finish();
        }
        copies.add(target);
    }

    private boolean tryAppend(LogFile log, LogCopy copy) throws IOException {
        try (LogFileReader reader = new LogFileReader(disk, log, Long.MAX_VALUE)) {
            long reportAt = 0;
            while (reader.next()) {
                if (reader.offset() >= reportAt) {
                    reportAt = reader.offset() + PROGRESS_BYTES;
                    onProgress.run();
                }
                if (reader.zxid() > afterZxid) {
                    if (!tryReserve((long) reader.payloadBytes() + LogFormat.FRAME_BYTES)) {
                        return false;
                    }
                    copy.append(reader.payload());
                }
            }
        }
        return true;
    }

    private boolean tryReserve(long bytes) {
        boolean fits = bytes <= bytesLeft;
        bytesLeft -= fits ? bytes : 0;
        isComplete &= fits;
        return fits;
    }
}
