package io.paddock.server.backup;

import io.paddock.client.cli.output.Progress;
import io.paddock.common.BusyFiles;
import io.paddock.common.Zxid;
import io.paddock.server.backup.Manifest.Point;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.DamagedData;
import io.paddock.server.storage.io.DiskInputStream;
import io.paddock.server.storage.io.DiskOutputStream;
import io.paddock.server.storage.log.LogCopy;
import io.paddock.server.storage.log.TxnLogReader;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotReader;
import io.paddock.server.toolkit.MeteredDisk;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Copies a server's snapshot and transactions into a backup. It extends the newest backup if possible, and otherwise starts a new one.
 * Meanwhile the server may run, roll its log, purge old files, or truncate its log at the leader's request. Each instance is used once.
 *
 * <p>The writer also records the backup's {@link Period}: the times for which the backup can restore the server's state. The server may
 * temporarily have run on other data, for example after a restore that the operator later undid, and its log does not show this. The writer
 * therefore adds to the period only the time since the server's snapshots have been in their directory. It also leaves out any time that is
 * covered by a backup of a different transaction history in the same folder.
 */
final class BackupWriter {

    /** Logs up to this size do not make a backup too long, however small its snapshot is. */
    private static final long LOG_BYTES_MIN = 64L << 20;

    /** The maximum number of attempts if the server purges files while they are being read. */
    private static final int ATTEMPTS = 5;

    private static final int COPY_BYTES = 256 << 10;

    /** The result of a run, for the command's output. */
    record BackupResult(Backup backup, boolean isNew, long transactions) {}

    private final Disk disk = FileDisk.ownerOnly();

    /** Shows the progress of long reads. Writes bypass it, because a wrapper offers no direct I/O. */
    private final Disk metered;

    private final BackupFolder folder;
    private final DataDirs source;
    private final long committedZxid;
    private final long committedAtMs;
    private final CopyThrottle throttle;
    private final FileTimes fileTimes;

    /** The earliest time in ms at which the period of a new backup may start. */
    private long earliestMs;

    /**
     * @param committedZxid the last zxid to copy
     * @param committedAtMs a time at which {@code committedZxid} was the last committed transaction; 0 if unknown
     */
    BackupWriter(
            BackupFolder folder,
            DataDirs source,
            long committedZxid,
            long committedAtMs,
            CopyThrottle throttle,
            FileTimes fileTimes,
            Progress progress) {
        this.metered = new MeteredDisk(disk, progress);
        this.folder = folder;
        this.source = source;
        this.committedZxid = committedZxid;
        this.committedAtMs = committedAtMs;
        this.throttle = throttle;
        this.fileTimes = fileTimes;
    }

    /** @param full start a new backup even if the newest one could be extended */
    BackupResult run(boolean full) throws BackupProblem, IOException {
        List<Backup> backups = folder.backups();
        if (!backups.isEmpty()) {
            // Extend the newest backup even with --full. Otherwise no backup would hold the transactions up to the new
            // backup's snapshot.
            try {
                BackupResult extension = extend(backups.get(backups.size() - 1));
                if (extension != null && !full) {
                    return extension;
                }
            } catch (BackupProblem | IOException e) {
                if (!full) { // --full is the way to get past a corrupt backup.
                    throw e;
                }
            }
        }
        for (int attempt = 1; ; attempt++) {
            Path unfinished = folder.begin(Instant.now());
            try {
                return begin(unfinished);
            } catch (NoSuchFileException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            } finally {
                if (Files.exists(unfinished)) {
                    BackupFolder.delete(unfinished);
                }
            }
        }
    }

    /** Appends the new transactions. Returns null if a new backup is needed: this one is too long, or the server's history has diverged. */
    private BackupResult extend(Backup backup) throws BackupProblem, IOException {
        Manifest manifest = backup.manifest();
        Period period = Period.of(backup);
        startAfter(period);
        long snapshotBytes = Files.size(backup.snapshot().path());
        boolean tooLong = backup.bytes() - snapshotBytes > Math.max(LOG_BYTES_MIN, 2 * snapshotBytes);
        // A backup with only a snapshot has no last transaction that could be compared with the server's log. Only
        // consecutive zxids within one epoch then prove that no transaction is missing.
        boolean mayHaveGap =
                manifest.lastChecksum() == 0 && Zxid.epoch(manifest.last().zxid()) != Zxid.epoch(committedZxid);
        if (mayHaveGap || backup.wasUsed()) {
            return null;
        }
        CopiedLog copied;
        try {
            if (manifest.lastChecksum() == 0 && !(period.isKnown() && serverStillHas(backup))) {
                return null;
            }
            try (OpenLogs logs =
                    new OpenLogs(metered, source.logs(), manifest.last().zxid())) {
                copied = addLog(logs, backup.files(), manifest.last(), manifest.lastChecksum());
            }
        } catch (DamagedData | NoSuchFileException purged) {
            return null; // The next transactions were purged. If they are lost instead, the new backup reports it.
        }
        if (copied == null) {
            return null;
        }
        List<Manifest.Entry> files = new ArrayList<>(manifest.files());
        if (copied.count > 0) {
            files.add(entry(copied.file));
        }
        Backup longer = new Backup(
                backup.folder(), new Manifest(manifest.first(), copied.last, copied.lastChecksum, List.copyOf(files)));
        // If the server's log still continues this backup although there was a restore, the operator has undone that
        // restore. The time before the undo must not be added to the period.
        long sinceMs = Math.max(oldestSnapshotMs(), copied.superseded ? 0 : lastRestoreMs());
        Period extended = period.plus(sinceMs, untilMs(copied));
        longer.write(extended);
        if (copied.superseded) {
            startAfter(extended);
        } else if (extended.isKnown()) {
            earliestMs = extended.last().fromMs(); // The history is the same, so the periods may overlap.
        }
        return tooLong || copied.superseded ? null : new BackupResult(longer, false, copied.count);
    }

    private void startAfter(Period period) {
        if (period.isKnown()) {
            earliestMs = Math.max(period.last().fromMs(), period.last().untilMs() + 1);
        }
    }

    /**
     * Returns the time since which the server has been running on its current data. Only the oldest snapshot counts, because the server
     * itself wrote the later snapshots.
     */
    private long oldestSnapshotMs() throws IOException {
        long oldestMs = System.currentTimeMillis();
        for (SnapshotFile snapshot : SnapshotFile.list(disk, source.snapshots())) {
            try {
                oldestMs = Math.min(oldestMs, fileTimes.inPlaceSinceMs(snapshot.path()));
            } catch (NoSuchFileException purged) {
                // The remaining snapshots give a later time, which is safe.
            }
        }
        return oldestMs;
    }

    /**
     * Returns the time of the last restore, or of the last undo of a restore. Both change a {@code before-restore-*} folder, which holds
     * the replaced files. The times of the snapshots are not enough, because a restore through the AdminServer moves no snapshot.
     */
    private long lastRestoreMs() throws IOException {
        long lastMs = 0;
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(source.snapshots(), "before-restore-*")) {
            for (Path restoreFolder : folders) {
                lastMs = Math.max(lastMs, fileTimes.inPlaceSinceMs(restoreFolder));
            }
        }
        return lastMs;
    }

    /**
     * For a backup that has only a snapshot, returns true if the server still has an identical snapshot. Comparing zxids is not enough,
     * because two restores can give different states the same zxid.
     */
    private boolean serverStillHas(Backup backup) throws BackupProblem, IOException {
        Path original = source.snapshots().resolve(backup.snapshot().name());
        return Sha256.of(metered, original, throttle)
                .equals(backup.manifest().files().get(0).sha256());
    }

    /** Returns the end of the period. The server may apply a transaction before logging it, in which case the copy is not up to date. */
    private long untilMs(CopiedLog copied) {
        boolean noTransaction = committedZxid == Long.MAX_VALUE || Zxid.counter(committedZxid) == 0;
        boolean current = !copied.superseded && (noTransaction || copied.last.zxid() == committedZxid);
        // A time in the future comes from a wrong clock, and does not show when the transaction happened.
        long lastTxnMs = copied.last.timeMs() - 1;
        return Math.max(lastTxnMs > System.currentTimeMillis() ? 0 : lastTxnMs, current ? committedAtMs : 0);
    }

    /** Limits the time to the present. A timestamp from a clock that was ahead must not move the start of the period into the future. */
    private static long notInFuture(long txnTimeMs) {
        return Math.min(txnTimeMs, System.currentTimeMillis());
    }

    private BackupResult begin(Path unfinished) throws BackupProblem, IOException {
        Path files = unfinished.resolve(Backup.FILES);
        List<String> problems = new ArrayList<>();
        for (SnapshotFile snapshot : SnapshotFile.list(disk, source.snapshots())) {
            if (snapshot.zxid() > committedZxid) {
                problems.add("  " + snapshot.name() + " is newer than what the server has applied");
            } else if (!snapshot.looksComplete(disk)) {
                problems.add("  " + snapshot.name() + " is incomplete");
            } else {
                try (OpenLogs logs = new OpenLogs(metered, source.logs(), snapshot.zxid() + 1)) {
                    long inPlaceMs = fileTimes.inPlaceSinceMs(snapshot.path());
                    SnapshotFile copy = copy(snapshot, files);
                    SnapshotReader.Facts facts = readFactsIfUsable(copy, problems);
                    if (facts != null) {
                        return finish(logs, unfinished, copy, facts, inPlaceAfterCopyMs(snapshot, inPlaceMs));
                    }
                    BusyFiles.delete(copy.path());
                }
            }
        }
        throw new BackupProblem("There is no snapshot in " + source.snapshots() + " that a backup can start from"
                + (problems.isEmpty() ? "." : ":\n" + String.join("\n", problems)));
    }

    private long inPlaceAfterCopyMs(SnapshotFile snapshot, long beforeCopyMs) throws IOException {
        try {
            return fileTimes.inPlaceSinceMs(snapshot.path());
        } catch (NoSuchFileException purged) {
            return beforeCopyMs;
        }
    }

    /**
     * Reads the zxid and the time of the newest change in the snapshot. If a backup cannot start from this snapshot, adds the reason to
     * {@code problems} and returns null.
     */
    private SnapshotReader.Facts readFactsIfUsable(SnapshotFile copy, List<String> problems) {
        try {
            SnapshotReader.Facts facts = SnapshotReader.facts(metered, copy);
            if (facts.newestZxid() <= committedZxid) {
                return facts;
            }
            problems.add("  " + copy.name() + " shows later changes than the server has applied");
        } catch (IOException e) {
            problems.add("  " + copy.name() + " cannot be read: " + e.getMessage());
        }
        return null;
    }

    private BackupResult finish(
            OpenLogs logs, Path unfinished, SnapshotFile snapshot, SnapshotReader.Facts facts, long inPlaceMs)
            throws BackupProblem, IOException {
        Point first = new Point(snapshot.zxid(), facts.newestTimeMs());
        CopiedLog copied = addLog(logs, snapshot.path().getParent(), first, 0);
        if (copied == null || copied.last.zxid() < facts.newestZxid()) {
            throw new BackupProblem("The log in " + source.logs() + " does not continue after " + snapshot.name()
                    + ". Is this the dataLogDir of the server?");
        }
        List<Manifest.Entry> files = new ArrayList<>();
        files.add(entry(snapshot.path()));
        if (copied.count > 0) {
            files.add(entry(copied.file));
        }
        Manifest manifest = new Manifest(first, copied.last, copied.lastChecksum, List.copyOf(files));
        Backup backup = new Backup(unfinished, manifest);
        long fromMs = Math.max(Math.max(earliestMs, lastRestoreMs()), Math.max(inPlaceMs, notInFuture(first.timeMs())));
        backup.write(new Period(fromMs, untilMs(copied)));
        return new BackupResult(new Backup(folder.finish(unfinished), manifest), true, copied.count);
    }

    /** Copies the file byte for byte, whether or not it is compressed. */
    private SnapshotFile copy(SnapshotFile snapshot, Path files) throws IOException {
        Path target = files.resolve(snapshot.name());
        byte[] buffer = new byte[COPY_BYTES];
        try (InputStream in = new DiskInputStream(metered.read(snapshot.path()));
                OutputStream out = new DiskOutputStream(disk.create(target), () -> {})) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
                throttle.moved(count);
            }
        }
        disk.forceDirectory(files);
        return SnapshotFile.list(disk, files).get(0);
    }

    /**
     * The transactions that {@link #addLog} has copied.
     *
     * @param file null if there was nothing to add
     * @param superseded true if the server has a later snapshot that this log does not reach, as after a restore or after it received the
     *     leader's snapshot
     */
    private record CopiedLog(Path file, long count, Point last, long lastChecksum, boolean superseded) {}

    /**
     * Copies the transactions after {@code last} into a new log file.
     *
     * @param lastChecksum the checksum that {@code last} must have in the server's log; 0 if the log only needs to contain its
     *     successor
     * @return null if the server's log does not continue from {@code last}
     */
    private CopiedLog addLog(OpenLogs logs, Path files, Point last, long lastChecksum) throws IOException {
        boolean continuesBackup = lastChecksum == 0;
        Point newest = last;
        long newestChecksum = lastChecksum;
        long count = 0;
        Path file = null;
        LogCopy copy = null;
        NavigableSet<Long> snapshots = snapshotZxids();
        try (TxnLogReader reader =
                TxnLogReader.following(logs, source.logs(), continuesBackup ? last.zxid() : last.zxid() - 1)) {
            while (next(reader, snapshots) && reader.zxid() <= committedZxid) {
                byte[] payload = reader.payload();
                if (reader.zxid() <= last.zxid()) {
                    continuesBackup |= LogCopy.checksum(payload) == lastChecksum;
                    continue;
                }
                if (!continuesBackup) {
                    return null;
                }
                if (!snapshots
                        .subSet(newest.zxid(), false, reader.zxid(), false)
                        .isEmpty()) {
                    break;
                }
                if (copy == null) {
                    file = files.resolve("log." + Long.toHexString(reader.zxid()));
                    copy = new LogCopy(disk, file, null);
                }
                copy.append(payload);
                throttle.moved(payload.length);
                newest = new Point(reader.zxid(), timeOf(payload));
                newestChecksum = LogCopy.checksum(payload);
                count++;
            }
            if (copy != null) {
                copy.finish();
            }
        } finally {
            if (copy != null) {
                copy.close();
            }
        }
        return continuesBackup
                ? new CopiedLog(file, count, newest, newestChecksum, snapshots.higher(newest.zxid()) != null)
                : null;
    }

    /** Reads the next transaction. A gap that is followed by a snapshot is not an error; it marks the end of this history's log. */
    private static boolean next(TxnLogReader reader, NavigableSet<Long> snapshots) throws IOException {
        try {
            return reader.next();
        } catch (DamagedData gap) {
            if (snapshots.higher(reader.lastZxid()) == null) {
                throw gap;
            }
            return false;
        }
    }

    private NavigableSet<Long> snapshotZxids() throws IOException {
        NavigableSet<Long> zxids = new TreeSet<>();
        for (SnapshotFile snapshot : SnapshotFile.list(disk, source.snapshots())) {
            if (snapshot.zxid() <= committedZxid && snapshot.looksComplete(disk)) {
                zxids.add(snapshot.zxid());
            }
        }
        return zxids;
    }

    /** Returns the transaction's time, which is the fourth field of its header. */
    private static long timeOf(byte[] payload) {
        return ByteBuffer.wrap(payload).getLong(8 + 4 + 8);
    }

    private Manifest.Entry entry(Path file) throws IOException {
        return new Manifest.Entry(Sha256.of(metered, file, throttle), Backup.FILES + "/" + file.getFileName());
    }

    /** Returns the line that the command prints for a result. */
    static String summary(BackupResult taken) {
        Manifest manifest = taken.backup.manifest();
        return (taken.isNew ? "Began " : taken.transactions == 0 ? "Nothing new for " : "Went on with ")
                + taken.backup.folder() + ": " + taken.transactions + " transactions"
                + (taken.isNew
                        ? " behind the snapshot of "
                                + Zxid.toHex(manifest.first().zxid())
                        : "") + ", up to "
                + Zxid.toHex(manifest.last().zxid()) + " of " + Manifest.timeOf(manifest.last());
    }
}
