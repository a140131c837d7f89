/**
 * The threads that write this server's snapshots and transaction logs. The file formats, and the rules for when to write or delete a file,
 * are in {@code storage}.
 *
 * <p>{@link Database} assembles everything, and {@link DatabaseLoader} reads the files at start. {@link LogThread} owns the log, and
 * {@link SnapshotThread} writes snapshots and purges. {@link DiskWatcher} runs the checks of free disk space.
 * {@link StartFileWatch} reports vanished configuration files.
 *
 * <p><b>Uses:</b> {@code threads}, {@code settings}.
 */
package io.paddock.server.runtime.history;
