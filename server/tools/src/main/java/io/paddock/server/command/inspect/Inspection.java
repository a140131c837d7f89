package io.paddock.server.command.inspect;

import io.paddock.common.Zxid;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.EpochFiles.Epochs;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * The contents of one server's data directories.
 *
 * @param name the argument that the user gave for the directories
 * @param lastZxid the last zxid that recovery can reach without a gap; -1 if there is no data
 * @param lastTimeMs the time of the last transaction; 0 if unknown
 * @param epochs an epoch is -1 if its file is missing or unreadable
 * @param files oldest first
 * @param quarantines the inspections of the quarantine folders, into which the server has moved files that it found corrupt or inconsistent
 *     with the ensemble
 */
record Inspection(
        String name,
        DataDirs directories,
        State state,
        long lastZxid,
        long lastTimeMs,
        Epochs epochs,
        List<DataFile> files,
        List<Inspection> quarantines,
        List<Finding> findings) {

    /**
     * Orders inspections as a leader election would. The epoch comes first, because a higher zxid of an earlier epoch can belong to a
     * transaction that was never committed.
     */
    static final Comparator<Inspection> BY_AGE =
            Comparator.comparingLong(Inspection::epoch).thenComparingLong(Inspection::lastZxid);

    enum State {
        /** The files contain a history without gaps. */
        USABLE,
        EMPTY,
        CORRUPT,
        QUARANTINED,
        /** One of the directories does not exist. */
        MISSING
    }

    /**
     * A snapshot or a log. A number is -1 if it is unknown.
     *
     * @param state {@code ok}, {@code incomplete}, {@code corrupt} or {@code not checked}
     */
    record DataFile(String name, long bytes, long firstZxid, long lastZxid, long transactions, String state) {}

    /** A problem or a note for the report. A note has the severity {@link Exit#OK}. */
    record Finding(Exit severity, String text) {}

    /** @param absent the directory that does not exist */
    static Inspection missing(String name, Path absent) {
        return new Inspection(
                name,
                new DataDirs(absent, absent),
                State.MISSING,
                -1,
                0,
                new Epochs(-1, -1),
                List.of(),
                List.of(),
                List.of(new Finding(
                        Exit.CRITICAL, absent + " does not exist. Check the path, and whether its disk is mounted.")));
    }

    /**
     * Returns the newest epoch whose history the server has. Also uses the last zxid, because the epoch file is missing after a restore and
     * may be outdated after a crash.
     */
    long epoch() {
        return Math.max(epochs.current(), lastZxid < 0 ? -1 : Zxid.epoch(lastZxid));
    }

    /** Returns the highest zxid in any file, even after a gap or corruption. */
    long highestZxid() {
        long highest = lastZxid;
        for (DataFile file : files) {
            highest = Math.max(highest, Math.max(file.firstZxid(), file.lastZxid()));
        }
        return highest;
    }

    Exit exit() {
        return findings.stream()
                .map(Finding::severity)
                .max(Comparator.naturalOrder())
                .orElse(Exit.OK);
    }
}
