package io.paddock.server.storage.space;

import io.paddock.server.space.DiskLevel;

/**
 * The actions that {@link DiskPolicy} requests from its server. Each action except {@link #publish} results in a later {@link DiskEvent},
 * which may be {@code FAILED}.
 */
public interface DiskEffects {

    /**
     * Passes the {@link DiskLevel} and the limit on the size of uncommitted transactions to the replica thread. That thread then calls
     * {@link DiskSpace#onTreeSize}.
     */
    void publish(DiskLevel level, long uncommittedBytes);

    /**
     * Purges old files, and keeps the newest {@code keep} verified snapshots and their logs. Deletes nothing if {@code keep} is 0. Results
     * in {@code Purged}.
     */
    void purge(int keep);

    /** Closes the log file now. Results in {@code LOG_APPLIED}, if the replica ever applies the file's last transaction. */
    void endLogFile();

    /** Takes a snapshot, if clients may read the tree. Results in {@code SNAPSHOT_WRITTEN}. */
    void takeSnapshot();

    /** Calls {@link DiskSpace#growReserveFiles}. Results in {@code RESERVE_FILES_GROWN}. */
    void growReserveFiles();
}
