package io.paddock.server.doctor.installation;

import static io.paddock.server.storage.snapshot.SnapshotSchedule.LOGS_KEPT;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.snapshot.SnapshotFile;
import java.io.IOException;

/**
 * Some operators purge with their own script, which keeps only a fixed number of the newest logs. This check warns if such a script could
 * delete a log that the next start needs, which happens only with data from ZooKeeper or an earlier release. The doctor cannot detect
 * whether a script is in use. If the operator has enabled autopurge, a script is unlikely, so the finding is only a note.
 */
final class PurgeScriptCheck {

    private static final String REMEDY =
            "Purge with autopurge.purgeInterval or zkCleanup.sh, which keep every needed file. See docs/concepts/durability.md#purge-scripts.";

    private PurgeScriptCheck() {}

    /** @param size null if there is no usable data */
    static void run(ServerConfig config, DataSize size, Report report) {
        if (size == null) {
            return;
        }
        DataDirs directories =
                DataDirs.of(config.storage().dataDir(), config.storage().dataLogDir());
        int logs = neededLogs(directories);
        if (logs > LOGS_KEPT) {
            report.add(
                    config.purge().asked() && config.purge().isOn() ? Severity.NOTE : Severity.WARNING,
                    Check.DATA,
                    directories.logs(),
                    "The next start needs the newest " + logs + " logs. Until Paddock has written a snapshot, a script"
                            + " that keeps fewer logs destroys data.",
                    "Suspend such a script until there is a new snapshot. " + REMEDY);
        }
    }

    private static int neededLogs(DataDirs directories) {
        Disk disk = new ReadOnlyDisk();
        try {
            for (SnapshotFile snapshot : SnapshotFile.list(disk, directories.snapshots())) {
                if (snapshot.looksComplete(disk)) {
                    return NeededFiles.countLogsAfter(disk, directories.logs(), snapshot);
                }
            }
            return 0;
        } catch (IOException purgedMeanwhile) {
            return 0; // DataCheck has just read these files.
        }
    }
}
