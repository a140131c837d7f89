package io.paddock.server.backup;

import io.paddock.common.Zxid;
import io.paddock.server.storage.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The location of a backup's files, for tools that read them like a data directory.
 *
 * @param directory contains the snapshot and the logs
 * @param snapshotZxid the zxid of the snapshot; the logs contain the later transactions
 * @param lastZxid the backup's last transaction; all its transactions are committed
 */
public record BackupFiles(Path directory, long snapshotZxid, long lastZxid) {

    /**
     * Returns the backups in a folder, newest first. The list is empty for a folder that holds no backup.
     *
     * <p>A server that restarts with an empty data directory begins a new transaction history, and reuses the old zxids for other
     * transactions. Backups of an earlier history are therefore left out.
     */
    public static List<BackupFiles> newestFirst(Path folder) throws IOException {
        List<Backup> backups = backupsIn(folder);
        List<BackupFiles> found = new ArrayList<>();
        for (int i = backups.size() - 1; i >= 0; i--) {
            Backup backup = backups.get(i);
            if (!found.isEmpty() && belongsToAnotherHistory(backup, backups.get(i + 1))) {
                break;
            }
            for (Manifest.Entry file : backup.manifest().files()) {
                if (!Files.isRegularFile(backup.folder().resolve(file.path()))) {
                    throw new IOException("The backup " + backup.folder() + " is incomplete: " + file.path()
                            + " is missing. Name the folder of another backup.");
                }
            }
            found.add(of(backup));
        }
        return found;
    }

    /**
     * Returns true if the zxids were reused between the two backups. Timestamps alone do not prove that, because the newer snapshot may
     * contain a znode that was written while the clock was ahead.
     */
    private static boolean belongsToAnotherHistory(Backup older, Backup newer) throws IOException {
        Manifest.Point last = older.manifest().last();
        Manifest.Point start = newer.manifest().first();
        if (last.zxid() <= start.zxid() || last.timeMs() >= start.timeMs()) {
            return false;
        }
        boolean comparable = older.manifest().lastChecksum() != 0
                && last.zxid() <= newer.manifest().last().zxid();
        return !comparable || older.contradicts(new FileDisk(), newer.files());
    }

    /** Returns the backup that contains this transaction, after verifying its checksums. Returns null if the folder has no backups. */
    public static BackupFiles holding(Path folder, long zxid) throws IOException {
        List<Backup> backups = backupsIn(folder);
        if (backups.isEmpty()) {
            return null;
        }
        List<Backup> holding = backups.stream()
                .filter(backup -> backup.manifest().first().zxid() < zxid
                        && zxid <= backup.manifest().last().zxid())
                .toList();
        if (holding.isEmpty()) {
            throw new IOException("No backup in " + folder + " has the transaction " + Zxid.toHex(zxid)
                    + ". Take a backup now, or read the server's files.");
        }
        try {
            Backup backup = BackupSelection.select(holding, new Moment(zxid, Long.MAX_VALUE));
            backup.check(new FileDisk());
            return of(backup);
        } catch (BackupProblem e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static List<Backup> backupsIn(Path folder) throws IOException {
        try {
            return new BackupFolder(folder).backups();
        } catch (BackupProblem e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static BackupFiles of(Backup backup) {
        return new BackupFiles(
                backup.files(),
                backup.manifest().first().zxid(),
                backup.manifest().last().zxid());
    }
}
