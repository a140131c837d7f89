package io.paddock.server.runtime.settings;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.StorageConfig;
import io.paddock.server.storage.HeapBudget;
import io.paddock.server.storage.log.TxnLogOptions;
import io.paddock.server.storage.recovery.RecoveryOptions;
import io.paddock.server.storage.snapshot.SnapshotOptions;
import io.paddock.server.storage.snapshot.SnapshotSchedule;

/** Translates the configuration into options for the {@code storage} package. */
public final class StorageSettings {

    private static final long KB = 1024;

    private StorageSettings() {}

    public static RecoveryOptions recovery(ServerConfig config, long hashSeed) {
        StorageConfig storage = config.storage();
        return new RecoveryOptions(
                storage.trustEmpty(),
                storage.createDatabase(),
                storage.digests(),
                config.ensemble() == null, // In an ensemble, the leader removes orphaned ephemerals.
                storage.commitLogTxns(),
                HeapBudget.SHARES.commitLogBytes(),
                CoreSettings.prepare(config).recordBytesMax(),
                hashSeed,
                snapshots(config),
                storage.trustMissingAcls(),
                HeapBudget.SHARES.writeResultBytes());
    }

    public static TxnLogOptions log(ServerConfig config) {
        StorageConfig storage = config.storage();
        return new TxnLogOptions(
                Math.max(0, storage.preallocateKb() * KB),
                storage.forceSync(),
                storage.fsyncWarnMs(),
                storage.rollLogKb() * KB,
                storage.directIo());
    }

    public static SnapshotSchedule.Options schedule(ServerConfig config) {
        StorageConfig storage = config.storage();
        return new SnapshotSchedule.Options(
                storage.snapshotTxns(),
                storage.snapshotLogKb() * KB,
                storage.snapshotTxnsIsSet(),
                storage.snapshotLogKbIsSet(),
                config.ensemble() == null,
                SnapshotSchedule.Options.LARGE_BYTES,
                SnapshotSchedule.Options.SETTLE_MS);
    }

    public static SnapshotOptions snapshots(ServerConfig config) {
        StorageConfig storage = config.storage();

        return new SnapshotOptions(storage.compression(), storage.digests(), storage.lastZxidInSnapshot());
    }
}
