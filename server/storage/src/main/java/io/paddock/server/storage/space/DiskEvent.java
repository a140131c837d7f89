package io.paddock.server.storage.space;

import io.paddock.server.storage.recovery.Retention;

/** What other threads report to {@link DiskPolicy}. */
public sealed interface DiskEvent {

    /** A purge has ended, and has left these files. */
    record Purged(boolean removedFiles, Retention.Inventory files) implements DiskEvent {}

    /** A learner had no space for its leader's {@code what}: "transactions" or "snapshot". */
    record Refused(DiskSpace.FileSystem full, String what) implements DiskEvent {}

    /** The other results of {@link DiskEffects}. */
    enum Result implements DiskEvent {
        LOG_APPLIED,
        SNAPSHOT_WRITTEN,
        RESERVE_FILES_GROWN,
        FAILED
    }
}
