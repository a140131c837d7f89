package io.paddock.server.storage.space;

import io.paddock.server.storage.recovery.Retention;

/** An event that another thread reports to {@link DiskPolicy}. */
public sealed interface DiskEvent {

    /** A purge has finished. {@code files} describes the remaining files. */
    record Purged(boolean removedFiles, Retention.Inventory files) implements DiskEvent {}

    /** A learner had no disk space for data from its leader. {@code what} is "transactions" or "snapshot". */
    record Refused(DiskSpace.FileSystem full, String what) implements DiskEvent {}

    /** The other results of {@link DiskEffects}. */
    enum Result implements DiskEvent {
        LOG_APPLIED,
        SNAPSHOT_WRITTEN,
        RESERVE_FILES_GROWN,
        FAILED
    }
}
