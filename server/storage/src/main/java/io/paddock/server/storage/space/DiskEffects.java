package io.paddock.server.storage.space;

import io.paddock.server.space.DiskLevel;

/** What {@link DiskPolicy} asks of its server. All but {@link #publish} end in a later {@link DiskEvent}, which may be {@code FAILED}. */
public interface DiskEffects {

    /** Gives the replica its disk level and its limit on uncommitted transactions. The replica then calls {@link DiskSpace#onTreeSize}. */
    void publish(DiskLevel level, long uncommittedBytes);

    /** Purges all but that many verified snapshots and their logs, or nothing if {@code keep} is 0. Ends in {@code Purged}. */
    void purge(int keep);

    /** Closes the log file now. Ends in {@code LOG_APPLIED}, if the replica ever applies the file's last transaction. */
    void endLogFile();

    /** Takes a snapshot, if clients may read the tree. Ends in {@code SNAPSHOT_WRITTEN}. */
    void takeSnapshot();

    /** Calls {@link DiskSpace#growReserveFiles}. Ends in {@code RESERVE_FILES_GROWN}. */
    void growReserveFiles();
}
