/**
 * The history room: what this server has on disk, from its start to its end, and the threads that write it.
 *
 * <p>{@link Database} is all of it, {@link DatabaseLoader} reads it when the server starts. {@link LogThread} owns the
 * log, {@link SnapshotThread} the snapshots, which {@code SnapshotSchedule} asks for. {@link HistoryKeeper} does to the
 * files what a leader asks for; {@link HistoryChanges} keeps snapshots from being written of a tree from before. The
 * formats are of the storage room.
 *
 * <p>{@link DiskMonitor} turns the free space of {@link DiskSpace} into a level, by {@code DiskLimits}. {@link SpaceReclaimer} snapshots and purges
 * early. {@link LearnerSpace} keeps a follower within its disk, and {@link FullDiskStart} handles the start on a full disk.
 *
 * <p><b>Uses:</b> {@code threads}, {@code settings}.
 */
package io.paddock.server.runtime.history;
