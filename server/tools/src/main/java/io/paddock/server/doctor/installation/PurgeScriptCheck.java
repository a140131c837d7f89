package io.paddock.server.doctor.installation;

import static io.paddock.server.storage.snapshot.SnapshotSchedule.LOGS_KEPT;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.doctor.report.Check;
import io.paddock.server.doctor.report.Report;
import io.paddock.server.doctor.report.Severity;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.snapshot.SnapshotFile;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import java.io.IOException;

/**
 * Some operators purge with their own script, which keeps only a fixed number of the newest logs. This check warns if such a script could
 * delete a log that the next start needs. The doctor cannot detect whether a script is in use. If the operator has enabled autopurge, a
 * script is unlikely, so the findings are only notes.
 */
final class PurgeScriptCheck {

    private static final String REMEDY =
            "Purge with autopurge.purgeInterval or zkCleanup.sh, which keep every needed file. See docs/concepts/durability.md#purge-scripts.";

    private PurgeScriptCheck() {}

    /** @param size null if there is no usable data */
    static void run(ServerConfig config, DataSize size, Report report) {
        boolean autopurges = config.purge().asked() && config.purge().isOn();
        Severity severity = autopurges ? Severity.NOTE : Severity.WARNING;
        if (config.storage().rollLogKb() > 0) {
            report.add(
                    severity,
                    Check.DATA,
                    Keys.TXN_LOG_SIZE_LIMIT.name(),
                    "With this limit, every second log causes a snapshot. If a log fills faster than a snapshot is written, a script"
                            + " that keeps only the newest " + LOGS_KEPT
                            + " logs can delete a log that the next start needs.",
                    "Remove the setting, especially for a large tree. " + REMEDY);
        }
        if (size == null) {
            return;
        }
        DataDirs directories =
                DataDirs.of(config.storage().dataDir(), config.storage().dataLogDir());
        int logs = neededLogs(directories);
        boolean isLarge = size.onDisk().snapshotBytes() > SnapshotSchedule.Options.LARGE_BYTES;
        if (logs > LOGS_KEPT || (logs == LOGS_KEPT && isLarge)) {
            report.add(
                    severity,
                    Check.DATA,
                    directories.logs(),
                    "The next start needs the newest " + logs + " logs, and adds another. Until Paddock has written a"
                            + " snapshot, a script that keeps fewer logs destroys data.",
                    "Suspend such a script until there is a new snapshot. " + REMEDY);
        } else if (isLarge && !autopurges) {
            report.add(
                    Severity.NOTE,
                    Check.DATA,
                    directories.logs(),
                    "Each start adds a log. If restarts keep interrupting the snapshot of this large tree, a script that keeps only the"
                            + " newest " + LOGS_KEPT + " logs can delete a log that the next start needs.",
                    REMEDY);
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
