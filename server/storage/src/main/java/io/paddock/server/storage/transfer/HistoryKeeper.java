package io.paddock.server.storage.transfer;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.LogIndex;
import io.paddock.server.storage.log.LogTask;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.HistoryFiles;
import io.paddock.server.storage.recovery.JoinFile;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.recovery.Quarantine;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.VotersFile;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.wire.RecordedVoters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Changes this server's files as a leader requests, on the log thread and in the order of the requests. Each change is reported when it is durable. A
 * failure ends the process (hazard H41).
 */
public final class HistoryKeeper {

    /**
     * The result of a truncation.
     *
     * @param done false if the log has no such transaction and is unchanged
     * @param tree the tree that matches the truncated log; null if the caller did not request it
     */
    public record Truncated(boolean done, Tree tree) {}

    /**
     * The configuration.
     *
     * @param keepReplaced move the files that a leader replaces into a folder, instead of removing them
     */
    public record Options(
            long sid, boolean keepReplaced, SnapshotOptions snapshots, Supplier<RecoveryOptions> recovery) {}

    /** Writes a quarantine marker. */
    private interface QuarantineMarkerWriter {
        void run() throws IOException;
    }

    private final Options options;
    private final Disk disk;
    private final DataDirs directories;
    private final LongFunction<TxnLog> logs;
    private final HistoryFiles files;
    private final EpochFiles epochs;
    private final JoinFile joinFile;
    private final Quarantine quarantine;
    private final Consumer<LogTask> logThread;
    private final Object lock;
    private final Runnable beforeSmallFile;

    /** Whether the quarantine marker must stay until a leader's snapshot is on disk. A marker for wrong data never goes. */
    private boolean quarantined;
    /** Whether data may be missing, and no marker will say so while a snapshot replaces the files. */
    private boolean withoutData;
    /** Whether the leader's snapshot is on disk, so that the marker goes with the next epochs. */
    private boolean restored;

    /** Null if nothing tracks them. */
    private NeededFiles neededFiles;

    private long epochAtStart;

    /** Of the tree on disk. */
    private long recoveredEpoch;

    private JoinedRecovery joined = JoinedRecovery.NONE;

    /**
     * Creates the keeper.
     *
     * @param disk a {@link io.paddock.server.storage.io.ProgressDisk} if the replica must hear of each fsync
     * @param logs opens the log that continues after a zxid
     * @param lock held while files are removed or replaced, because another thread writes snapshots and purges
     * @param beforeSmallFile makes space for an epoch file or a marker on a full disk
     */
    public HistoryKeeper(
            Options options,
            Disk disk,
            DataDirs directories,
            LongFunction<TxnLog> logs,
            Consumer<LogTask> logThread,
            Object lock,
            Runnable beforeSmallFile) {
        this.beforeSmallFile = beforeSmallFile;
        this.logThread = logThread;
        this.lock = lock;
        this.options = options;
        this.disk = disk;
        this.directories = directories;
        this.logs = logs;
        this.files = new HistoryFiles(disk, directories.snapshots(), directories.logs(), options.keepReplaced);
        this.epochs = new EpochFiles(disk, directories.snapshots());
        this.joinFile = new JoinFile(disk, directories.snapshots());
        this.quarantine = new Quarantine(disk, directories.snapshots(), directories.logs());
    }

    /** Reports each truncation and replacement. Call before the log thread starts. */
    public void reportTo(NeededFiles tracker) {
        neededFiles = tracker;
    }

    /** See {@link HistoryFiles#useIndex}. Call before the log thread starts. */
    public void useIndex(LogIndex index) {
        files.useIndex(index);
    }

    /** Reads what a leader sends in the place of the history. */
    public SnapshotIntake intake() throws IOException {
        return SnapshotIntake.drafting(disk, directories.snapshots(), options.snapshots);
    }

    /** The same for a member whose heap does not hold a second tree. */
    public SnapshotIntake spoolingIntake() throws IOException {
        return SnapshotSpool.intake(disk, directories.snapshots());
    }

    /** Before the log thread starts. */
    public EpochFiles.Epochs loadEpochs(RecoveredState state) {
        long lastZxid = state.lastZxid();
        recoveredEpoch = RecoveryMark.recoveredEpoch(state.tree());
        try {
            quarantined = quarantine.reason() != null;
            withoutData = !quarantined && (lastZxid == -1 || state.shortened());
            beforeSmallFile.run();
            EpochFiles.Epochs loaded = epochs.load(lastZxid, recoveredEpoch);
            epochAtStart = loaded.current();
            joined = loadJoin();
            endJoinAt(loaded.accepted());
            return loaded;
        } catch (IOException e) {
            throw new StorageFailure(
                    "Cannot read or write the epoch files: " + e.getMessage()
                            + ".\n"
                            + "  This server has acknowledged no epoch and no transaction since its start. Check the"
                            + " disk, its free"
                            + " space and the permissions of the files acceptedEpoch and currentEpoch in "
                            + directories.snapshots() + ", then restart the server.",
                    e);
        }
    }

    /**
     * The tree of this member is not what it should be, and the next start must know that. Any thread, as the last thing.
     * Answers with what is to be told of it.
     */
    public String distrust(long zxid, String reason) {
        return declare(
                () -> quarantine.declareDiverged(zxid, reason),
                "At the next start, this server verifies its data on disk. If that data is wrong too,"
                        + " the server quarantines it and syncs from the leader.");
    }

    /** The data of this member are not those of its ensemble, and the next start must know that. As {@link #distrust}. */
    public String disown(Ensemble members, long leader, String reason) {
        // A leader that is a quorum alone may have started with a new disk. This server may then have the only correct
        // data.
        if (!members.decidesWithout(options.sid) || members.isQuorum(sid -> sid == leader)) {
            return declare(
                    () -> quarantine.declareDisputed(reason),
                    "To use the other servers' data, move this server's data aside and restart it. If this"
                            + " server has the correct data, stop the other servers and remove " + quarantine.marker()
                            + " before you restart it.");
        }
        return declare(
                () -> quarantine.declare(reason),
                "At the next start, this server quarantines its data and syncs from the other servers."
                        + " If this server has the correct data, stop the other servers and remove "
                        + quarantine.marker() + " before you restart it.");
    }

    private String declare(QuarantineMarkerWriter declaration, String consequence) {
        try {
            beforeSmallFile.run();
            declaration.run();
            return consequence;
        } catch (IOException e) {
            return "Cannot write the quarantine marker " + quarantine.marker() + " (" + e.getMessage()
                    + "). Keep this server's data directory for analysis, and restart the server with an"
                    + " empty one.";
        }
    }

    /** Copies the history after that zxid aside. The log must be at rest. */
    public void saveDiverged(long afterZxid, Runnable moved) {
        logThread.accept(log -> {
            synchronized (lock) {
                new DivergedHistory(disk, directories, afterZxid, moved).save();
            }
            return log;
        });
    }

    public void truncate(long zxid, boolean reload, Consumer<Truncated> answer) {
        logThread.accept(log -> {
            log.close();
            Truncated result;
            synchronized (lock) {
                boolean done = files.truncate(zxid, reload);
                result = new Truncated(done, done && reload ? recover() : null);
                if (done && neededFiles != null) {
                    neededFiles.onTruncated(zxid);
                }
            }
            answer.accept(result);
            return logs.apply(result.done ? zxid : log.lastZxid());
        });
    }

    private Tree recover() throws IOException {
        return new Recovery(disk, directories.snapshots(), directories.logs(), options.recovery.get())
                .run()
                .tree();
    }

    /** Before the log thread starts. */
    public RecordedVoters loadVoters(Tree tree) {
        try {
            return new VotersFile(
                            disk,
                            directories.snapshots(),
                            RecoveryMark.recovery(tree).fingerprint())
                    .load();
        } catch (IOException e) {
            throw new StorageFailure("Cannot read the record of the voters: " + e.getMessage(), e);
        }
    }

    private JoinedRecovery loadJoin() {
        try {
            return joinFile.read(epochAtStart);
        } catch (IOException e) {
            throw new StorageFailure("Cannot tell which recovery this server has joined: " + e.getMessage(), e);
        }
    }

    /** After {@link #loadEpochs}, and before the log thread starts. */
    public JoinedRecovery joined() {
        return joined;
    }

    public void persistJoin(RecoveryId recovery) {
        logThread.accept(log -> {
            beforeSmallFile.run();
            joined = new JoinedRecovery(recovery, false);
            joinFile.write(joined, epochs.stored().current());
            return log;
        });
    }

    /** A file that stayed would apply again to older data that an operator puts back. */
    private void endJoinAt(long acceptedEpoch) throws IOException {
        if (!joined.isPendingAt(acceptedEpoch)) {
            joinFile.delete();
            joined = JoinedRecovery.NONE;
        }
    }

    public void persistVoters(RecordedVoters voters) {
        logThread.accept(log -> {
            beforeSmallFile.run();
            new VotersFile(disk, directories.snapshots(), voters.recovery()).write(voters);
            return log;
        });
    }

    public void persistEpochs(long accepted, long current, Runnable answer) {
        logThread.accept(log -> {
            beforeSmallFile.run();
            epochs.write(accepted, current);
            if (withoutData && current != epochAtStart) {
                log.removeRecoveredMark();
            }
            withoutData &= current == epochAtStart; // It has the whole history of a new epoch.
            if (restored) {
                restored = false;
                quarantine.liftIfRestored();
            }
            if (joined.recovery().exists()) {
                endJoinAt(accepted);
            }
            answer.run();
            return log;
        });
    }

    /**
     * Puts that tree in the place of everything. To be called by its owner.
     *
     * @param draft the file that {@link #intake} may have written for this tree
     * @param moved called now and then while it is written
     */
    public void replace(Tree received, Supplier<Path> draft, Runnable moved, long zxid, Runnable answer) {
        TreeCapture capture = received.capture();
        long itsRecovery = RecoveryMark.recoveredEpoch(received);
        logThread.accept(log -> {
            log.close();
            replace(capture, itsRecovery, draft, moved, zxid);
            answer.run();
            return logs.apply(zxid);
        });
    }

    /** The same with the tree of a spool, which is answered. If it cannot be made, no file has been changed. */
    public void replace(SnapshotSpool spool, Runnable moved, long zxid, Consumer<Tree> answer) {
        logThread.accept(log -> {
            log.close();
            Tree tree;
            synchronized (lock) { // A snapshot that is being written still has the former tree.
                tree = spool.load(moved);
            }
            replace(tree.capture(), RecoveryMark.recoveredEpoch(tree), ReceivedSnapshot.NO_DRAFT, moved, zxid);
            answer.accept(tree);
            return logs.apply(zxid);
        });
    }

    /** Closes the capture. */
    private void replace(TreeCapture capture, long itsRecovery, Supplier<Path> draft, Runnable moved, long zxid)
            throws IOException {
        if (itsRecovery < recoveredEpoch) {
            capture.close();
            throw new StorageFailure(
                    "The leader's data does not descend from the recovery in epoch " + recoveredEpoch
                            + ", so this server exits and keeps its own.\n  If this server has missed a restore, run paddock recover --join --discard here."
                            + " Otherwise stop the servers with the unwanted data, and empty their data directories.",
                    null);
        }
        if (withoutData && zxid != 0) {
            // What is there if the power fails now is no proof of what was there before.
            quarantine.declare("it started without data, and its first sync from the leader did not finish");
            quarantined = true;
        }
        withoutData = false;
        Path drafted = draft.get();
        moved.run();
        try (capture) {
            synchronized (lock) {
                if (itsRecovery > recoveredEpoch) {
                    files.supersede(capture, drafted, options.snapshots, moved);
                } else {
                    files.replace(capture, drafted, options.snapshots, moved);
                }
                if (neededFiles != null) {
                    neededFiles.onReplaced(capture.zxid());
                }
            }
        }
        recoveredEpoch = itsRecovery;
        if (quarantined && itsRecovery > 0 && zxid == Zxid.of(itsRecovery, 0)) {
            quarantine.liftIfRestored(); // A crash must not leave the recovery's epoch without its snapshot.
        }
        restored = quarantined;
        quarantined = false;
    }
}
