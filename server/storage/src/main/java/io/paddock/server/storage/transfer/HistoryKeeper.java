package io.paddock.server.storage.transfer;

import io.paddock.common.Zxid;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.replica.context.RecoveryMark;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.LogIndex;
import io.paddock.server.storage.log.LogTask;
import io.paddock.server.storage.log.ReachedZxid;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.markers.HadDataFile;
import io.paddock.server.storage.markers.StandaloneFile;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.HistoryFiles;
import io.paddock.server.storage.recovery.JoinFile;
import io.paddock.server.storage.recovery.NeededFiles;
import io.paddock.server.storage.recovery.Quarantine;
import io.paddock.server.storage.recovery.QuarantineReason;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.Recovery;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.VotersFile;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.start.StartData;
import io.paddock.server.storage.start.StartRole;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import io.paddock.server.zab.history.DataTrust;
import io.paddock.server.zab.history.JoinedRecovery;
import io.paddock.server.zab.history.RecoveryId;
import io.paddock.server.zab.wire.RecordedVoters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Changes this server's data files for the replication protocol: truncates the log, installs a snapshot, and writes the epoch files. A
 * leader uses this class too. The changes run on the log thread, in the order of the requests. A change's callback runs when the change is
 * durable. A failure terminates the process (hazard H41).
 *
 * <p>The <em>quarantine marker</em> is a file that marks this server's data as untrusted (see {@link Quarantine}). A <em>recovery</em> is a
 * run of {@code paddock recover}, which rebuilds an ensemble after a quorum loss (see {@link RecoveryId}).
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

    private final Options options;
    private final Disk disk;
    private final DataDirs directories;
    private final LongFunction<TxnLog> logs;
    private final HistoryFiles files;
    private final EpochFiles epochs;
    private final JoinFile joinFile;

    private final MemberMarkers markers;
    private final Quarantine quarantine;
    private final Consumer<LogTask> logThread;
    private final Object lock;
    private final Runnable beforeSmallFile;

    /** Whether the quarantine marker must stay until a leader's snapshot is on disk. A marker for incorrect data is never removed. */
    private boolean quarantined;
    /**
     * True if this server started with no data or incomplete data, and has no quarantine marker. A marker must then be written before a
     * snapshot replaces the files.
     */
    private boolean withoutData;
    /** True if the leader's snapshot is on disk, so that the next write of the epochs removes the quarantine marker. */
    private boolean restored;

    /** Null if the needed files are not tracked. */
    private NeededFiles neededFiles;

    private long epochAtStart;

    /** Null unless this server has writes from its time as a standalone server that no quorum is known to have. */
    private volatile StandaloneGuard standalone;

    /** Accessed only by the replica thread. */
    private boolean isSoleVoter;

    /** The epoch of the last recovery in the history of the data on disk, or 0 if there was none. */
    private long recoveredEpoch;

    private JoinedRecovery joined = JoinedRecovery.NONE;

    /**
     * Creates an instance.
     *
     * @param disk a {@link io.paddock.server.storage.io.ProgressDisk} if the replica must be notified of each fsync
     * @param logs opens the log that continues after a zxid
     * @param lock held while files are removed or replaced, because another thread writes snapshots and purges
     * @param beforeSmallFile frees space for an epoch file or a marker if the disk is full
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

        this.markers = new MemberMarkers(
                new StandaloneFile(disk, directories.snapshots()), new HadDataFile(disk, directories.snapshots()));
        this.quarantine = new Quarantine(disk, directories.snapshots(), directories.logs());
    }

    /** Reports each later truncation and replacement to the tracker, which also watches the epoch files. Call before the log thread starts. */
    public void reportTo(NeededFiles tracker) {
        neededFiles = tracker;
        tracker.watch(epochs);
    }

    /** See {@link HistoryFiles#useIndex}. Call before the log thread starts. */
    public void useIndex(LogIndex index) {
        files.useIndex(index);
    }

    /** Returns the reader for a leader's snapshot, which will replace the history. */
    public SnapshotIntake intake() throws IOException {
        return SnapshotIntake.drafting(disk, directories.snapshots(), options.snapshots);
    }

    /** Like {@link #intake}, but for a server whose heap cannot hold a second tree. */
    public SnapshotIntake spoolingIntake() throws IOException {
        return SnapshotSpool.intake(disk, directories.snapshots());
    }

    /** Loads the epoch files. Call before the log thread starts. */
    public EpochFiles.Epochs loadEpochs(StartData data) {
        RecoveredState state = data.state();
        long lastZxid = state.lastZxid();
        recoveredEpoch = RecoveryMark.recoveredEpoch(state.tree());
        try {
            quarantined = quarantine.reason() != null;
            withoutData = !quarantined && !(data.trust() instanceof DataTrust.Complete);
            beforeSmallFile.run();
            if (data.trust().unshared() != null) {
                standalone = StandaloneGuard.of(state.tree(), data.lastWrite(), directories);
            }
            isSoleVoter = data.role() == StartRole.SOLE_VOTER && recoveredEpoch == 0;
            markers.onStart(data.mark(), isSoleVoter);
            EpochFiles.Epochs loaded = epochs.load(lastZxid, recoveredEpoch);
            markers.afterEpoch(loaded.current());

            epochAtStart = loaded.current();
            joined = loadJoin();
            deleteJoinIfComplete(loaded.accepted());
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

    /** Whether this server exits rather than give up writes from its time as a standalone server. Any thread may call this. */
    public boolean guardsStandaloneWrites() {
        return standalone != null;
    }

    /** Whether {@link #onHistoryShared} has anything to do. */
    public boolean recordsStandaloneWrites() {
        return standalone != null || isSoleVoter;
    }

    /** Ends the {@link StandaloneGuard}: a quorum has this server's history. */
    public void onHistoryShared() {
        if (recordsStandaloneWrites()) {
            standalone = null;
            isSoleVoter = false;
            logThread.accept(log -> {
                markers.onShared(epochs.stored().current());
                return log;
            });
        }
    }

    /** Records that no other voter gets the transactions after that zxid. Recovered data needs no record, because no other history replaces it. */
    public void onSoleVoter(long sharedZxid) {
        standalone = null; // An operator may restore a snapshot.
        isSoleVoter = true;
        logThread.accept(log -> {
            beforeSmallFile.run();
            if (recoveredEpoch == 0) {
                markers.onSoleVoter(sharedZxid, epochs.stored().current());
            } else {
                markers.onShared(epochs.stored().current());
            }
            return log;
        });
    }

    /** Records that this sole voter's history has reached another server. */
    public void onLearner() {
        logThread.accept(log -> {
            beforeSmallFile.run();
            markers.onLearner(epochs.stored().current());
            return log;
        });
    }

    /**
     * Records for the next start that this server's tree has diverged. Any thread may call this, as the server's last action. Returns the
     * message for the operator.
     */
    public String distrust(long zxid, String reason) {
        StandaloneGuard guard = standalone;
        if (guard != null) {
            // The leader's history has the same zxids as the standalone one, so the leader has sent a DIFF.
            String dispute =
                    "The leader's data does not continue what this server wrote as a standalone server. To keep"
                            + " those writes, first cut the data after zxid " + Zxid.toHex(guard.lastZxid())
                            + " (steps 3 and 4 of docs/runbooks/corrupt-data.md#a-standalone-server-is-corrupt)";
            return declare(
                    new QuarantineReason.Disputed(dispute),
                    dispute + ", and remove " + quarantine.marker() + ".\n  " + guard.advice());
        }
        return declare(
                QuarantineReason.Diverged.after(zxid, reason),
                "At the next start, this server verifies its data on disk. If that data is wrong too,"
                        + " the server quarantines it and syncs from the leader.");
    }

    /** Records for the next start that this server's data differs from its ensemble's. Otherwise like {@link #distrust}. */
    public String disown(Ensemble members, long leader, String reason) {
        StandaloneGuard guard = standalone;
        if (guard != null) {
            return guard.advice();
        }
        // A leader that forms a quorum by itself may have started with a new disk. This server may then have the only
        // correct data.
        if (!members.decidesWithout(options.sid) || members.isQuorum(sid -> sid == leader)) {
            return declare(
                    new QuarantineReason.Disputed(reason),
                    "To use the other servers' data, move this server's data aside and restart it. If this"
                            + " server has the correct data, stop the other servers and remove " + quarantine.marker()
                            + " before you restart it.");
        }
        return declare(
                new QuarantineReason.Other(reason),
                "At the next start, this server quarantines its data and syncs from the other servers."
                        + " If this server has the correct data, stop the other servers and remove "
                        + quarantine.marker() + " before you restart it.");
    }

    private String declare(QuarantineReason reason, String consequence) {
        try {
            beforeSmallFile.run();
            quarantine.declare(reason);
            return consequence;
        } catch (IOException e) {
            return "Cannot write the quarantine marker " + quarantine.marker() + " (" + e.getMessage()
                    + "). Keep this server's data directory for analysis, and restart the server with an"
                    + " empty one.";
        }
    }

    /**
     * Saves a copy of the history after that zxid. No transactions may be in flight to the log.
     *
     * @param promisedBytes supplies the free space that the copy must not count on
     */
    public void saveDiverged(long afterZxid, LongSupplier promisedBytes, Runnable onProgress) {
        if (standalone != null && afterZxid < standalone.lastZxid()) {
            return; // The transactions stay in the log.
        }
        logThread.accept(log -> {
            long promised = promisedBytes.getAsLong();
            synchronized (lock) {
                new DivergedHistory(disk, directories, afterZxid, onProgress).save(promised);
            }
            return log;
        });
    }

    public void truncate(long zxid, boolean reload, Consumer<Truncated> onDone) {
        logThread.accept(log -> {
            StandaloneGuard guard = standalone;
            if (guard != null) {
                guard.checkTruncation(zxid);
            }
            log.close();
            Truncated result;
            synchronized (lock) {
                boolean done = files.truncate(zxid, reload);
                result = new Truncated(done, done && reload ? recover() : null);
                if (done && neededFiles != null) {
                    neededFiles.onTruncated(zxid);
                }
            }
            onDone.accept(result);
            return logs.apply(result.done ? zxid : log.lastZxid());
        });
    }

    /** What the checks need to know of a leader's tree. Only the thread that owns the tree can read it. */
    private record Received(TreeCapture capture, long recoveredEpoch, boolean hasStandaloneWrites) {}

    private Received inspect(Tree tree) {
        StandaloneGuard guard = standalone;
        return new Received(
                tree.capture(), RecoveryMark.recoveredEpoch(tree), guard != null && guard.isContinuedBy(tree));
    }

    private Tree recover() throws IOException {
        return new Recovery(disk, directories.snapshots(), directories.logs(), options.recovery.get())
                .run()
                .tree();
    }

    /** Loads the member lists that were recorded after a recovery (see {@link VotersFile}). Call before the log thread starts. */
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

    /**
     * Returns the recovery whose data this server is waiting for, if any. Call after {@link #loadEpochs}, and before the log thread starts.
     */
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

    /**
     * Deletes the {@link JoinFile} once this server has the recovered data. A leftover file would apply again if an operator put older data
     * back.
     */
    private void deleteJoinIfComplete(long acceptedEpoch) throws IOException {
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

    public void persistEpochs(long accepted, long current, Runnable onDone) {
        logThread.accept(log -> {
            beforeSmallFile.run();
            markers.beforeEpoch(current);
            epochs.write(accepted, current);
            markers.afterEpoch(current);
            if (withoutData && current != epochAtStart) {
                log.removeRecoveredMark();
                ReachedZxid.removeIfBeyond(disk, directories.snapshots(), log.lastZxid());
            }
            withoutData &= current == epochAtStart; // The server now has the whole history of a new epoch.
            if (restored) {
                restored = false;
                quarantine.liftIfRestored();
            }
            if (joined.recovery().exists()) {
                deleteJoinIfComplete(accepted);
            }
            onDone.run();
            return log;
        });
    }

    /**
     * Replaces the whole history with this tree. Must be called by the thread that owns the tree.
     *
     * @param draft supplies the snapshot file that {@link #intake} wrote during the transfer, or null if there is none
     * @param onProgress called periodically while the snapshot is written
     */
    public void replace(Tree received, Supplier<Path> draft, Runnable onProgress, long zxid, Runnable onDone) {
        Received inspected = inspect(received);
        logThread.accept(log -> {
            log.close();
            replace(inspected, draft, onProgress, zxid);
            onDone.run();
            return logs.apply(zxid);
        });
    }

    /**
     * Replaces the whole history with the tree in a temporary snapshot file (the spool), and passes that tree to {@code onDone}. If the
     * tree cannot be loaded, no file is changed.
     */
    public void replace(SnapshotSpool spool, Runnable onProgress, long zxid, Consumer<Tree> onDone) {
        logThread.accept(log -> {
            log.close();
            Tree tree;
            synchronized (lock) { // A snapshot in progress still references the former tree.
                tree = spool.load(onProgress);
            }
            replace(inspect(tree), ReceivedSnapshot.NO_DRAFT, onProgress, zxid);
            onDone.accept(tree);
            return logs.apply(zxid);
        });
    }

    /** Replaces the data files with a snapshot of the captured tree, and closes the capture. */
    private void replace(Received received, Supplier<Path> draft, Runnable onProgress, long zxid) throws IOException {
        TreeCapture capture = received.capture();
        long receivedRecoveryEpoch = received.recoveredEpoch();
        if (receivedRecoveryEpoch < recoveredEpoch) {
            capture.close();
            throw new StorageFailure(
                    "The leader's data does not descend from the recovery in epoch " + recoveredEpoch
                            + ", so this server exits and keeps its own.\n  If this server has missed a restore, run paddock recover --join --discard here."
                            + " Otherwise stop the servers with the unwanted data, and empty their data directories.",
                    null);
        }
        StandaloneGuard guard = standalone;
        if (guard != null) {
            standalone = guard.replacedBy(zxid, capture.digest(), received.hasStandaloneWrites());
            markers.beforeSnapshot(zxid);
        }
        if (withoutData && zxid != 0) {
            // After a power failure during the replacement, the files would not show that data was missing before.
            quarantine.declare(new QuarantineReason.Other(
                    "it started without data, and its first sync from the leader did not finish"));
            quarantined = true;
        }
        withoutData = false;
        Path drafted = draft.get();
        onProgress.run();
        try (capture) {
            synchronized (lock) {
                if (receivedRecoveryEpoch > recoveredEpoch) {
                    files.supersede(capture, drafted, options.snapshots, onProgress);
                } else {
                    files.replace(capture, drafted, options.snapshots, onProgress);
                }
                if (neededFiles != null) {
                    neededFiles.onReplaced(capture.zxid());
                }
            }
        }
        recoveredEpoch = receivedRecoveryEpoch;
        if (quarantined && receivedRecoveryEpoch > 0 && zxid == Zxid.of(receivedRecoveryEpoch, 0)) {
            quarantine.liftIfRestored(); // A crash must not leave the recovered epoch without its snapshot.
        }
        restored = quarantined;
        quarantined = false;
    }
}
