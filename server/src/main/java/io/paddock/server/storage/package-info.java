/**
 * The storage room: everything that survives the process. It writes and reads the transaction log and the snapshots,
 * byte for byte as release 3.9 of the original does, and refuses to serve a history with a hole.
 *
 * <ul>
 *   <li>{@link Disk} is all that this room knows of the outside: {@link FileDisk} in production, one in memory in tests.
 *   <li>{@link TxnLog} appends records and forces them in batches; {@link TxnLogReader} reads them back, {@link LogDiff} those that a
 *       learner lacks. {@link ForcedMark} spares a start most of {@link LogRepair}.
 *   <li>{@link SnapshotWriter} and {@link SnapshotReader} move a whole tree to and from a file. {@link SnapshotIntake} takes one from a leader,
 *       into a {@link SnapshotSpool} if the heap has no room for it yet. {@link SnappyPacker} and {@link SnappyUnpacker} are one of their codecs.
 *   <li>{@link Recovery} makes a tree of what is on disk, {@link MemberRecovery} does so for a member of an ensemble, whose data
 *       may go into {@link Quarantine} instead, {@link Retention} removes what recovery no longer needs, and
 *       {@link DataDirs} checks the directories before either. {@link DirectoryLock} locks them, and knows whether other
 *       servers have written there.
 * </ul>
 *
 * <p><b>Owner:</b> the log thread owns {@link TxnLog}, the snapshot thread {@link SnapshotWriter} and {@link
 * Retention}; recovery runs before either starts. A {@link SnapshotDraft} belongs to the thread that receives it;
 * {@link TrailingWork} forces long files behind their owners.
 * <b>Uses:</b> {@code tree}, {@code txn}, {@code zab}, {@code common}. <b>Rules:</b>
 * specification, chapter Storage. <b>Invariants:</b> what was forced is found again; a file that holds records is never
 * opened for truncation; after a failed force of the log nothing more is acknowledged.
 */
package io.paddock.server.storage;
