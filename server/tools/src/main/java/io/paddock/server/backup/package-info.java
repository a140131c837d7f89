/**
 * Online backups of a server's history, and restores to any moment that they cover.
 *
 * <ul>
 *   <li>A {@link BackupFolder} holds {@link Backup}s. Like a {@code dataDir}, each backup has a snapshot and all transactions after it. Its
 *       {@link Manifest} lists the files.
 *   <li>{@link BackupWriter} starts a backup, or adds the new transactions to the newest backup in a separate file. It never changes a
 *       snapshot or log that it has written.
 *   <li>{@link BackupSelection} finds the backup for a zxid or a time. A {@link Period} records which times a backup covers.
 *   <li>{@link RebuiltTree} is the tree at a {@link Moment}. {@link BackupActions} replaces a server's data with that tree, or
 *       {@code SubtreeExport} writes a subtree for an import into a running server.
 * </ul>
 *
 * <p><b>A backup holds only committed transactions.</b> A server logs proposals before a quorum has them, and may have to truncate them
 * later. So the caller first queries the server for its last applied zxid, and no later transaction is copied. A truncation of the server's
 * log therefore never removes a transaction that a backup has. A backup is extended only if the server's log has the backup's last
 * transaction, byte for byte.
 *
 * <p><b>Owner:</b> the main thread of {@link BackupActions}; one such process at a time works on a folder. <b>Uses:</b> {@code storage},
 * {@code tree}, {@code txn}, {@code export}, {@code toolkit}, {@code common}, the shell's {@code output}.
 */
package io.paddock.server.backup;
