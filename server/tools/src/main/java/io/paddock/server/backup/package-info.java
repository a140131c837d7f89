/**
 * The backup room: copies of a server's history while it runs, and the way back to any moment in them.
 *
 * <ul>
 *   <li>{@link BackupFolder} is a folder of {@link Backup}s. Each holds a snapshot and all transactions behind it, as a
 *       {@code dataDir} does, and a {@link Manifest} that says what belongs to it.
 *   <li>{@link Taking} begins one, or adds what is new to the newest, in a file of its own: what was written is never
 *       touched again.
 *   <li>{@link BackupSelection} finds the backup for a zxid or a time; a {@link Period} says which times a backup covers.
 *   <li>{@link Rebuilding} makes the tree of a {@link Moment}; {@link BackupActions} puts it in the place of a server's data, or
 *       {@code SubtreeExport} writes a part of it for an import into a living server.
 * </ul>
 *
 * <p><b>Only what is committed is taken.</b> A member logs proposals before a quorum has them, and may have to cut them off
 * again. Whoever calls asks the server first how far it has applied, and nothing beyond that is copied: so a backup never
 * holds what did not happen, and can always be gone on with. It is gone on with only if its last transaction is found in the
 * server's log, the same to the byte.
 *
 * <p><b>Owner:</b> the main thread of {@link BackupActions}; one such process at a time works on a folder. <b>Uses:</b> {@code
 * storage}, {@code tree}, {@code txn}, {@code common}.
 */
package io.paddock.server.backup;
