package io.paddock.server.runtime.history;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.Ensemble;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.metrics.Metrics;
import io.paddock.server.runtime.settings.StorageSettings;
import io.paddock.server.storage.Disk;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.markers.StandaloneFile;
import io.paddock.server.storage.recovery.Damage;
import io.paddock.server.storage.recovery.DataDirs;
import io.paddock.server.storage.recovery.EpochFiles;
import io.paddock.server.storage.recovery.MemberRecovery;
import io.paddock.server.storage.recovery.RecoveredState;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.recovery.RecoveryStatistics;
import io.paddock.server.storage.snapshot.SnapshotWriter;
import io.paddock.server.tree.Tree;
import io.paddock.server.tree.TreeCapture;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Loads this server's data from disk at startup. {@code paddock doctor} also runs this class as a dry run, on a {@link Disk} that discards all
 * changes.
 */
public final class DatabaseLoader {

    private final ServerConfig config;
    private final Disk disk;
    private final DataDirs directories;
    /** Null on a standalone server. */
    private final Ensemble ensemble;

    private final Metrics metrics;
    private String quarantinedFor;

    public DatabaseLoader(ServerConfig config, Disk disk, DataDirs directories, Metrics metrics) {
        this.metrics = metrics;
        this.config = config;
        this.disk = disk;
        this.directories = directories;
        this.ensemble = config.ensemble() == null ? null : config.ensemble().ensemble();
    }

    /**
     * Recovers the state up to the last transaction on disk.
     *
     * @param snapshots writes a snapshot if one must be on disk before any client is served
     */
    RecoveredState load(SnapshotWriter snapshots) {
        long startNanos = System.nanoTime();
        try (LoadProgress progress = new LoadProgress(disk, config.storage().dataDir(), System::nanoTime)) {
            RecoveredState recovered = recoverOrRefuse(new ObservedDisk(disk, progress));
            if (!recovered.removedEphemerals().isEmpty()) {
                persistRemoval(recovered.tree(), snapshots);
            }
            recordMetrics(recovered, System.nanoTime() - startNanos);
            return recovered;
        }
    }

    /** Recovers the state from disk. Throws if the server must not start with this data. */
    public RecoveredState recoverOrRefuse() {
        return recoverOrRefuse(disk);
    }

    private RecoveredState recoverOrRefuse(Disk source) {
        RecoveredState recovered = recover(source);
        if (recovered.lastZxid() < 0 && ensemble == null) {
            throw Damage.noData(directories); // Only an ensemble member can get its data from a leader.
        }
        return recovered;
    }

    /** Returns why the recovery moved files into a quarantine folder, or null if it moved none. Call after the recovery. */
    public String quarantinedFor() {
        return quarantinedFor;
    }

    private RecoveredState recover(Disk source) {
        RecoveryOptions options = StorageSettings.recovery(config, new Random().nextLong());
        boolean othersHaveQuorum = ensemble != null && ensemble.decidesWithout(config.serverId());
        try {
            boolean votes = ensemble != null && ensemble.isVoter(config.serverId());
            MemberRecovery recovery = new MemberRecovery(
                    source, directories.snapshots(), directories.logs(), options, othersHaveQuorum, votes);
            if (ensemble == null || (votes && ensemble.voters().size() == 1)) {
                recovery.hasOnlyCopy(config.storage().acceptedLoss());
            }
            RecoveredState recovered = recovery.run();
            if (ensemble == null && recovered.lastZxid() >= 0) {
                recordStandaloneStart(source, recovered.tree());
            }
            quarantinedFor = recovery.quarantinedFor();
            int corrupt = recovery.foundCorruptData() ? 1 : 0;
            metrics.gauge(Metric.CORRUPT_DATA_AT_START, () -> corrupt);
            return recovered;
        } catch (IOException e) {
            throw new StorageFailure(
                    "Cannot load the data in " + directories.snapshots() + " and " + directories.logs()
                            + ", or prepare it for writing: " + e.getMessage()
                            + ".\n"
                            + "  This server has acknowledged nothing since its start. Check the disk, its free space"
                            + " and the file permissions, then restart the server.",
                    e);
        }
    }

    private void recordStandaloneStart(Disk source, Tree tree) throws IOException {
        EpochFiles.Epochs stored;
        try {
            stored = new EpochFiles(source, directories.snapshots()).stored();
        } catch (IOException corrupt) {
            return; // A standalone server needs no epoch files, and no server joins an ensemble with these.
        }
        new StandaloneFile(source, directories.snapshots())
                .onStandaloneStart(tree, stored.accepted(), stored.current());
    }

    /**
     * Writes a snapshot after the recovery has removed ephemeral znodes of dead sessions. No transaction records that removal, and
     * later writes depend on it. So no client may be served before the snapshot is on disk.
     */
    private void persistRemoval(Tree tree, SnapshotWriter snapshots) {
        try (TreeCapture capture = tree.capture()) {
            snapshots.write(capture);
        } catch (IOException e) {
            throw new StorageFailure(
                    "Cannot write the snapshot that records the removal of expired sessions' ephemeral"
                            + " znodes to "
                            + directories.snapshots() + ": " + e.getMessage()
                            + ".\n"
                            + "  This server has acknowledged nothing since its start. Check whether the disk is"
                            + " full or failing, then restart the server.",
                    e);
        }
    }

    private void recordMetrics(RecoveredState recovered, long tookNanos) {
        Counters counters = metrics.newCounters();
        RecoveryStatistics statistics = recovered.statistics();
        counters.record(Metric.DBINITTIME, TimeUnit.NANOSECONDS.toMillis(tookNanos));
        counters.add(Metric.DIGEST_MISMATCHES_COUNT, statistics.digestMismatches());
        if (statistics.snapshot() != null) {
            counters.record(Metric.STARTUP_SNAP_LOAD_TIME, statistics.snapshotMs());
        }
        if (statistics.replayed() > 0) {
            counters.record(Metric.STARTUP_TXNS_LOADED, statistics.replayed());
            counters.record(Metric.STARTUP_TXNS_LOAD_TIME, statistics.replayMs());
        }
    }
}
