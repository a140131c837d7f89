package io.paddock.server.storage.recovery;

import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.FileName;
import io.paddock.server.storage.log.LogExtent;
import io.paddock.server.storage.log.LogFile;
import io.paddock.server.storage.snapshot.RenamedCopy;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotReader;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes snapshots and logs that recovery will not need (storage, section 12). Only snapshots that were written or read to their
 * last seal count, so that as many usable ones remain as were asked for; of the log, everything from the oldest of them
 * on remains. Only files with a name that a server gives are removed: copies and notes that people keep beside them stay,
 * and so does a snapshot that is just being written. What a leader has replaced ({@link HistoryFiles}) goes when all in its
 * folder is older than the snapshots that stay.
 *
 * <p>Owned by the snapshot thread, or by the purge command while no server runs.
 */
public final class Retention {

    /** Fewer snapshots are kept only to free a full disk. */
    public static final int KEEP_MIN = 3;

    private final Disk disk;
    private final Path snapDirectory;
    private final Path logDirectory;

    /** Snapshots that were written or read whole by this process, with their lengths. */
    private final Map<Path, Long> known = new HashMap<>();

    private Map.Entry<LogFile, Long> notCovered;
    private LongSupplier neededZxid = () -> Long.MAX_VALUE;

    public Retention(Disk disk, Path snapDirectory, Path logDirectory) {
        this.disk = disk;
        this.snapDirectory = snapDirectory;
        this.logDirectory = logDirectory;
    }

    /** Keeps the log from the supplied zxid on, for learners that are catching up. Only a purge for disk space ignores it. */
    public void keepLogFrom(LongSupplier zxid) {
        neededZxid = zxid;
    }

    /** This process has written that snapshot, so it need not be read once it is not among the newest. */
    public void onWritten(Path snapshot) {
        try {
            known.put(snapshot, disk.size(snapshot));
        } catch (IOException gone) {
            known.remove(snapshot);
        }
    }

    /** Makes the next purge that removes anything read the newest three snapshots again. */
    public void distrustNewest() throws IOException {
        SnapshotFile.list(disk, snapDirectory).stream()
                .limit(KEEP_MIN)
                .forEach(snapshot -> known.remove(snapshot.path()));
    }

    /**
     * The files that {@link #purge} would remove: snapshots, then logs. Reads the newest three of the snapshots that are to stay, and the others if they
     * are not known to be whole; none if nothing would go even then.
     */
    public List<Path> removable(int keep) throws IOException {
        return removableByAutopurge(keep, KEEP_MIN);
    }

    /**
     * What the default autopurge removes: the files that the rule's history does not need, and the oldest ones beyond its budget. At least
     * {@code keep} snapshots stay, whatever their size and age. Of the snapshots that are known to be whole, it reads only the newest.
     */
    public List<Path> removableBeyond(int keep, PurgeRule rule, long wallMs) throws IOException {
        List<SnapshotFile> snapshots = SnapshotFile.list(disk, snapDirectory);
        List<LogFile> logs = LogFile.list(disk, logDirectory);
        int log = logs.size();
        long oldZxid = newestOldLog(logs, wallMs);
        int needed = 0;
        int fitting = 0;
        long snapshotBytes = 0;
        long logBytes = 0;
        for (SnapshotFile snapshot : snapshots) {
            snapshotBytes += sizeIfPresent(snapshot.path());
            while (log > 0 && (log == logs.size() || logs.get(log).zxid() > snapshot.zxid())) {
                logBytes += sizeIfPresent(logs.get(--log).path());
            }
            if (rule.triggers(snapshotBytes, logBytes)) {
                return removableByAutopurge(Math.max(keep, fitting), 1);
            }
            fitting += rule.meetsTarget(snapshotBytes, logBytes) ? 1 : 0;
            needed++;
            if (snapshot.zxid() <= oldZxid) {
                return removableByAutopurge(Math.max(keep, needed), 1);
            }
        }
        return List.of();
    }

    /**
     * Returns the zxid of the newest log that begins before the history that is kept, or -1. The times of files would not survive a copy of the
     * directory. A log that follows a recent one is not old, whatever time a wrong clock gave it.
     */
    private long newestOldLog(List<LogFile> logs, long wallMs) throws IOException {
        long zxid = -1;
        for (LogFile log : logs) {
            long timeMs = log.firstTimeMs(disk);
            if (timeMs > 0 && timeMs < wallMs - PurgeRule.HISTORY.toMillis()) {
                zxid = log.zxid();
            } else if (timeMs > 0 && timeMs <= wallMs) {
                break;
            }
        }
        return zxid;
    }

    private List<Path> removableByAutopurge(int keep, int reread) throws IOException {
        if (keep < KEEP_MIN) {
            throw new IllegalArgumentException("count should be greater than or equal to " + KEEP_MIN);
        }
        List<Path> removable = new ArrayList<>(removable(keep, reread, zxid -> false));
        long firstLog = firstLogNeeded(neededZxid.getAsLong());
        Set<Path> needed = LogFile.list(disk, logDirectory).stream()
                .filter(log -> log.zxid() >= firstLog)
                .map(LogFile::path)
                .collect(Collectors.toSet());
        removable.removeIf(needed::contains);
        return removable;
    }

    /**
     * As {@link #removable}, but it may keep a single snapshot. It also removes the log that was written when the oldest kept snapshot began, if
     * that snapshot holds all of it.
     *
     * @param isClosed whether the log with that zxid in its name will never be written again; asked only about the newest log
     */
    public List<Path> removableForSpace(int keep, LongPredicate isClosed) throws IOException {
        List<LogFile> logs = LogFile.list(disk, logDirectory);
        // Asked after the listing: a log that is created meanwhile counts as open.
        long newest = logs.isEmpty() ? -1 : logs.get(logs.size() - 1).zxid();
        long lastClosed = isClosed.test(newest) ? newest : newest - 1;
        return removable(keep, KEEP_MIN, zxid -> zxid <= lastClosed);
    }

    /** All that the newest usable snapshot does not need, except for the newest log, which a server of any kind may be writing. */
    public List<Path> removableButOne() throws IOException {
        return removableForSpace(1, zxid -> false);
    }

    /** The number of snapshots, usable or not, and the sizes of the newest snapshot, of the logs that it needs, and of all files. */
    public record Inventory(int snapshots, long snapshotBytes, long logBytes, long totalBytes) {}

    /** Verifies nothing. */
    public Inventory inventory() throws IOException {
        List<SnapshotFile> snapshots = SnapshotFile.list(disk, snapDirectory);
        long firstLog =
                snapshots.isEmpty() ? 0 : firstLogNeeded(snapshots.get(0).zxid());
        long logBytes = 0;
        long totalBytes = 0;
        for (SnapshotFile snapshot : snapshots) {
            totalBytes += sizeIfPresent(snapshot.path());
        }
        for (LogFile log : LogFile.list(disk, logDirectory)) {
            long bytes = sizeIfPresent(log.path());
            logBytes += log.zxid() < firstLog ? 0 : bytes;
            totalBytes += bytes;
        }
        return new Inventory(
                snapshots.size(),
                snapshots.isEmpty() ? 0 : sizeIfPresent(snapshots.get(0).path()),
                logBytes,
                totalBytes);
    }

    /** A truncation or a received snapshot may remove a file after it was listed. */
    private long sizeIfPresent(Path file) throws IOException {
        try {
            return disk.size(file);
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** {@code reread} is the number of newest snapshots that are read even if they are known to be whole. */
    private List<Path> removable(int keep, int reread, LongPredicate isClosed) throws IOException {
        List<SnapshotFile> snapshots = SnapshotFile.list(disk, snapDirectory);
        known.keySet().retainAll(snapshots.stream().map(SnapshotFile::path).collect(Collectors.toSet()));
        List<Long> zxids = snapshots.stream()
                .map(SnapshotFile::zxid)
                .distinct()
                .limit(keep)
                .toList();
        if (zxids.isEmpty()
                || needlessFrom(zxids.get(zxids.size() - 1), false, isClosed).isEmpty()) {
            return List.of(); // So none is read.
        }
        long oldestKept = oldestKept(snapshots, keep, reread);
        return oldestKept < 0 ? List.of() : needlessFrom(oldestKept, true, isClosed);
    }

    private boolean isCopy(SnapshotFile snapshot, boolean thorough) throws IOException {
        return thorough ? RenamedCopy.isOf(disk, snapshot) : RenamedCopy.isPlainlyOf(disk, snapshot);
    }

    /** @param thorough if not, copies that only a reading of all their bytes would show are among them */
    private List<Path> needlessFrom(long oldestKept, boolean thorough, LongPredicate isClosed) throws IOException {
        List<Path> removable = new ArrayList<>();
        for (String name : disk.list(snapDirectory)) {
            if (SnapshotFile.isNamed(name)
                    && FileName.of(name).zxid() < oldestKept
                    && !isCopy(SnapshotFile.named(snapDirectory, name), thorough)) {
                removable.add(snapDirectory.resolve(name));
            }
        }
        long firstLog = firstLogNeeded(oldestKept);
        for (LogFile log : LogFile.list(disk, logDirectory)) {
            if (log.zxid() < firstLog
                    || (log.zxid() == firstLog && isClosed.test(firstLog) && isCovered(log, oldestKept))) {
                removable.add(log.path());
            }
        }
        for (Path directory : new LinkedHashSet<>(List.of(snapDirectory, logDirectory))) {
            addReplaced(directory, oldestKept, removable);
        }
        return removable;
    }

    /** Remembers the last answer no, because a server asks every second while its disk is low. */
    private boolean isCovered(LogFile log, long snapshotZxid) throws IOException {
        if (firstLogNeeded(snapshotZxid + 1) > log.zxid()) {
            return true; // The next file shows it. The disk could fill while a long file is read.
        }
        Map.Entry<LogFile, Long> question = Map.entry(log, snapshotZxid);
        if (!question.equals(notCovered) && LogExtent.endsBy(disk, log, snapshotZxid)) {
            return true;
        }
        notCovered = question;
        return false;
    }

    /** The folders stay, empty: a server may be about to move files into one. It uses them again. */
    private void addReplaced(Path directory, long oldestKept, List<Path> removable) throws IOException {
        for (String name : disk.list(directory)) {
            if (HistoryFiles.isReplaced(name)) {
                Path folder = directory.resolve(name);
                List<String> files = filesIn(folder);
                if (files.stream().allMatch(file -> isOlder(file, oldestKept))) {
                    files.forEach(file -> removable.add(folder.resolve(file)));
                }
            }
        }
    }

    private List<String> filesIn(Path folder) throws IOException {
        try {
            return disk.list(folder);
        } catch (NotDirectoryException | AccessDeniedException notOurs) {
            return List.of();
        }
    }

    private static boolean isOlder(String name, long zxid) {
        return (SnapshotFile.isNamed(name) || LogFile.isNamed(name))
                && FileName.of(name).zxid() < zxid;
    }

    /**
     * Keeps the newest usable snapshots and what recovery from the oldest of them needs, and removes the rest.
     *
     * @param keep how many snapshots; at least {@link #KEEP_MIN}
     */
    public List<Path> purge(int keep) throws IOException {
        List<Path> removable = removable(keep);
        remove(removable);
        return removable;
    }

    /** What {@link #removable} has answered, if no file was cut or replaced since. */
    public void remove(List<Path> removable) throws IOException {
        for (Path file : removable) {
            log().info("Removing file: {}", file);
            disk.delete(file);
            if (LogFile.isNamed(file.getFileName().toString())) {
                disk.forceDirectory(logDirectory); // A power failure must not leave a gap between old logs.
            }
        }
        // The disk policy gives the space away, so no file may return.
        for (Path directory : removable.stream().map(Path::getParent).distinct().toList()) {
            disk.forceDirectory(directory);
        }
    }

    /** The zxid of the oldest of the newest usable snapshots; -1 if there is none. */
    private long oldestKept(List<SnapshotFile> snapshots, int keep, int reread) throws IOException {
        Set<Long> usable = new LinkedHashSet<>();
        long oldest = -1;
        for (SnapshotFile snapshot : snapshots) {
            if (usable.size() == keep) {
                break;
            }
            if (isUsable(snapshot, usable.size() >= reread, keep < KEEP_MIN)) {
                usable.add(snapshot.zxid());
                oldest = snapshot.zxid();
            }
        }
        return oldest;
    }

    private boolean isUsable(SnapshotFile snapshot, boolean mayBeKnown, boolean keepsFew) throws IOException {
        Long knownBytes = known.remove(snapshot.path());
        if (!snapshot.looksComplete(disk)) {
            return false;
        }
        try {
            long bytes = disk.size(snapshot.path());
            if (keepsFew) {
                SnapshotReader.checkWithStructure(disk, snapshot);
            } else if (!mayBeKnown || knownBytes == null || knownBytes != bytes) {
                SnapshotReader.check(disk, snapshot); // Of a packed copy of another day it throws.
            }
            known.put(snapshot.path(), bytes);
            return true;
        } catch (IOException e) {
            log().warn(
                            "{} is unusable and does not count toward autopurge.snapRetainCount: {}",
                            snapshot.path(),
                            e.getMessage());
            return false;
        }
    }

    /** The log that was being written when the snapshot began holds, or is followed by, all that comes after it. */
    private long firstLogNeeded(long snapshotZxid) throws IOException {
        long first = 0;
        for (LogFile log : LogFile.list(disk, logDirectory)) {
            if (log.zxid() <= snapshotZxid) {
                first = log.zxid();
            }
        }
        return first;
    }

    /** Not a constant, because starting Logback takes longer than a purge that finds nothing to remove. */
    private static Logger log() {
        return LoggerFactory.getLogger(Retention.class);
    }
}
