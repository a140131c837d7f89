/**
 * The threads that write this server's files, and their assembly. The formats and the decisions are in {@code storage}.
 *
 * <p>{@link Database} assembles everything, and {@link DatabaseLoader} reads the files at start. {@link LogThread} owns the log, and {@link
 * SnapshotThread} writes snapshots and purges. {@link DiskWatcher} connects the disk policy to the threads.
 *
 * <p><b>Uses:</b> {@code threads}, {@code settings}.
 */
package io.paddock.server.runtime.history;
