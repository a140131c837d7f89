package io.paddock.server.backup;

import io.paddock.common.Zxid;
import io.paddock.server.storage.FileDisk;
import io.paddock.server.storage.io.StorageProblem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the backup that can restore a given moment, or explains why none can. The backups in one folder need not form one continuous
 * transaction history: a restore starts a new history, and the server may have purged the transactions between two backups.
 */
final class BackupSelection {

    private BackupSelection() {}

    /** @param backups oldest first; not empty */
    static Backup select(List<Backup> backups, Moment moment) throws BackupProblem, IOException {
        if (moment.equals(Moment.LATEST)) {
            return backups.get(backups.size() - 1);
        }
        return moment.isTime() ? byTime(backups, moment) : byZxid(backups, moment);
    }

    private static Backup byTime(List<Backup> backups, Moment moment) throws BackupProblem, IOException {
        List<Backup> covering = new ArrayList<>();
        for (Backup backup : backups) {
            if (Period.of(backup).contains(moment.timeMs())) {
                covering.add(backup);
            }
        }
        if (covering.isEmpty()) {
            throw new BackupProblem(
                    "No backup covers " + moment + ", so the state at that time is unknown." + choices(backups));
        }
        return covering.size() == 1 ? covering.get(0) : unambiguous(covering, moment);
    }

    private static Backup byZxid(List<Backup> backups, Moment moment) throws BackupProblem, IOException {
        List<Backup> candidates = backups.stream()
                .filter(backup -> backup.manifest().first().zxid() <= moment.zxid()
                        && moment.zxid() <= backup.manifest().last().zxid())
                .toList();
        if (candidates.size() == 1) {
            return candidates.get(0);
        } else if (candidates.size() > 1) {
            return unambiguous(candidates, moment);
        } else if (backups.stream()
                .allMatch(backup -> moment.zxid() < backup.manifest().first().zxid())) {
            throw new BackupProblem("No backup goes back to " + moment + ": the earliest state is "
                    + backups.get(0).manifest().first());
        } else if (backups.stream()
                .allMatch(backup -> moment.zxid() > backup.manifest().last().zxid())) {
            throw new BackupProblem("No backup reaches " + moment + ": the newest state is "
                    + backups.get(backups.size() - 1).manifest().last());
        }
        throw new BackupProblem("No backup contains zxid " + moment + "." + choices(backups));
    }

    /**
     * Returns the newest usable backup, or throws if the backups have different states for the moment. Zxids can repeat, because a server
     * that restarts with an empty data directory reuses them. Two backups of different histories can also cover the same time, if an
     * earlier Paddock release wrote them or if they were copied into one folder.
     */
    private static Backup unambiguous(List<Backup> candidates, Moment moment) throws BackupProblem, IOException {
        Backup newest = candidates.get(candidates.size() - 1);
        List<Backup> usable = new ArrayList<>();
        List<Long> digests = new ArrayList<>();
        for (Backup backup : candidates) {
            try {
                digests.add(
                        RebuiltTree.of(new FileDisk(), backup, moment).tree().digest());
                usable.add(backup);
            } catch (BackupProblem | IOException | StorageProblem unusable) {
                // Another backup may have this state. If all are unusable, the caller gets the newest backup's error.
            }
        }
        if (digests.stream().distinct().count() > 1) {
            throw new BackupProblem((moment.isTime() ? "The time " : "Zxid ") + moment
                    + " is ambiguous: the backups have different states for it." + " Use "
                    + (moment.isTime() ? "--zxid" : "--time") + ", or name the folder of one backup:" + lines(usable));
        }
        return usable.isEmpty() ? newest : usable.get(usable.size() - 1);
    }

    private static String choices(List<Backup> backups) throws IOException {
        return " Choose a time or zxid from these ranges, or omit --time and --zxid for the newest state:"
                + lines(backups);
    }

    private static String lines(List<Backup> backups) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Backup backup : backups) {
            lines.append("\n  ").append(describe(backup));
        }
        return lines.toString();
    }

    /** Returns the folder of a backup and the range of zxids and times that it can restore. */
    static String describe(Backup backup) throws IOException {
        List<Period.Range> ranges = Period.of(backup).ranges().stream()
                .filter(range -> !range.isEmpty())
                .toList();
        StringBuilder text = new StringBuilder(backup.folder() + "  "
                + Zxid.toHex(backup.manifest().first().zxid()) + " ("
                + (ranges.isEmpty() ? "unknown" : ranges.get(0).start()) + ") to "
                + Zxid.toHex(backup.manifest().last().zxid()) + " ("
                + (ranges.isEmpty() ? "unknown" : ranges.get(ranges.size() - 1).end()) + ")");
        for (int i = 1; i < ranges.size(); i++) {
            text.append(", not between " + ranges.get(i - 1).end() + " and "
                    + ranges.get(i).start());
        }
        return text.toString();
    }
}
