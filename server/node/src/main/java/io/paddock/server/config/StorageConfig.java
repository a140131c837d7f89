package io.paddock.server.config;

import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Setting;
import io.paddock.server.config.parse.Settings;
import io.paddock.server.storage.snapshot.Compression;
import java.nio.file.Path;
import java.util.Locale;

/**
 * What is kept on disk, where and how.
 *
 * @param dataDir snapshots and {@code myid}; the files are in its {@code version-2}
 * @param dataLogDir transaction logs; equal to {@code dataDir} unless set
 * @param snapshotTxns transactions per snapshot, at least 2; the trigger is drawn from its upper half
 * @param snapshotLogKb kilobytes of log per snapshot, drawn likewise; zero or less turns this trigger off
 * @param snapshotTxnsIsSet whether the operator has set {@code snapshotTxns}; the default causes a snapshot only when the log is worth one
 * @param snapshotLogKbIsSet the same for {@code snapshotLogKb}
 * @param preallocateKb kilobytes by which a log file grows at a time
 * @param rollLogKb size at which a new log file begins; zero or less turns it off
 * @param forceSync false trusts the operating system with what clients were told is safe
 * @param fsyncWarnMs a force that takes longer is reported
 * @param trustEmpty start without a snapshot although logs exist
 * @param createDirectories create missing data directories
 * @param createDatabase begin an empty database where none is, without being told by the file {@code initialize}
 * @param digests keep the tree digest in logs and snapshots
 * @param lastZxidInSnapshot end snapshots with the zxid that they are exact at
 * @param closeSessionListsPaths closeSession transactions list the ephemeral nodes that go
 * @param batchTxnsMax transactions per force; 0: any number
 * @param commitLogTxns committed transactions kept in memory for peers, at least 500
 * @param commitLogBytes what more of them may take together; -1: as the heap allows
 * @param snapshotSizeFactor a learner is sent transactions from the log if they take no more than this part of a snapshot; at most 1, and 0 for any
 * @param trustMissingAcls start from a snapshot that has lost the lists of some znodes
 * @param acceptedLoss the ID of a lost log without which the server may start, or an empty string
 */
public record StorageConfig(
        Path dataDir,
        Path dataLogDir,
        int snapshotTxns,
        long snapshotLogKb,
        boolean snapshotTxnsIsSet,
        boolean snapshotLogKbIsSet,
        Compression compression,
        long preallocateKb,
        long rollLogKb,
        boolean forceSync,
        long fsyncWarnMs,
        boolean trustEmpty,
        boolean createDirectories,
        boolean createDatabase,
        boolean digests,
        boolean lastZxidInSnapshot,
        boolean closeSessionListsPaths,
        int batchTxnsMax,
        int commitLogTxns,
        long commitLogBytes,
        double snapshotSizeFactor,
        boolean trustMissingAcls,
        String acceptedLoss,
        boolean directIo) {

    private static final double SNAPSHOT_SIZE_FACTOR = 0.33;

    static StorageConfig read(Settings settings) {
        Path dataDir = settings.directory(Keys.DATA_DIR);
        if (dataDir == null) {
            settings.refuse(
                    Setting.missing(Keys.DATA_DIR.name(), settings.file()),
                    "dataDir is not set",
                    "the directory for snapshots and logs");
            dataDir = Path.of("");
        }
        Path dataLogDir = settings.directory(Keys.DATA_LOG_DIR);
        return new StorageConfig(
                dataDir,
                dataLogDir == null ? dataDir : dataLogDir,
                settings.atLeast(
                        Keys.SNAP_COUNT, 2, "SnapCount should be 2 or more. Now, snapCount is reset to 2", "2 or more"),
                settings.int64(Keys.SNAP_SIZE_LIMIT),
                settings.isSet(Keys.SNAP_COUNT),
                settings.isSet(Keys.SNAP_SIZE_LIMIT),
                compression(settings.text(Keys.SNAPSHOT_COMPRESSION)),
                settings.int64(Keys.PREALLOC_SIZE),
                settings.int64(Keys.TXN_LOG_SIZE_LIMIT),
                !settings.isExactly(Keys.FORCE_SYNC, "no"),
                settings.int64(Keys.FSYNC_WARNING),
                settings.flag(Keys.TRUST_EMPTY),
                settings.flag(Keys.DATADIR_AUTOCREATE),
                settings.flag(Keys.DB_AUTOCREATE),
                settings.flag(Keys.DIGEST_ENABLED),
                settings.flag(Keys.SERIALIZE_LAST_ZXID),
                settings.flag(Keys.CLOSE_SESSION_TXN),
                Math.max(0, settings.int32(Keys.MAX_BATCH_SIZE)),
                settings.atLeast(Keys.COMMIT_LOG_COUNT, 500, "commitLogCount is reset to 500", "500 or more"),
                commitLogBytes(settings),
                snapshotSizeFactor(settings),
                settings.flag(Keys.TRUST_MISSING_ACLS),
                settings.text(Keys.ACCEPT_DATA_LOSS),
                settings.flag(Keys.UNCACHED_LOG));
    }

    /** Who sets the number of transactions means that number. */
    private static long commitLogBytes(Settings settings) {
        boolean counted = settings.isSet(Keys.COMMIT_LOG_COUNT) && !settings.isSet(Keys.COMMIT_LOG_BYTES);
        return counted ? 0 : settings.int64(Keys.COMMIT_LOG_BYTES);
    }

    /** What makes no sense ends no start, as in release 3.9. */
    private static double snapshotSizeFactor(Settings settings) {
        double factor;
        try {
            factor = Double.parseDouble(settings.text(Keys.SNAPSHOT_SIZE_FACTOR));
        } catch (NumberFormatException notANumber) {
            factor = Double.NaN;
        }
        if (factor <= 1) {
            return factor;
        }
        settings.warn(
                Keys.SNAPSHOT_SIZE_FACTOR,
                "snapshotSizeFactor is reset to " + SNAPSHOT_SIZE_FACTOR,
                "a number up to 1; a negative number turns off syncing from the transaction log");
        return SNAPSHOT_SIZE_FACTOR;
    }

    private static Compression compression(String method) {
        return switch (method.toLowerCase(Locale.ROOT)) {
            case "gz" -> Compression.GZ;
            case "snappy" -> Compression.SNAPPY;
            default -> Compression.NONE;
        };
    }
}
