/**
 * Tools that print, compare and repair the files of a stopped server. Their output matches that of ZooKeeper's tools
 * (operations, sections 7.5 to 7.8).
 *
 * <ul>
 *   <li>{@link TxnLogToolkit} prints a transaction log, or writes a copy that has corrected checksums or is truncated.
 *   <li>{@link SnapshotToolkit} prints a snapshot, {@link SnapshotSummary} prints the sizes of its subtrees, and
 *       {@link SnapshotComparison} prints the differences between two snapshots.
 * </ul>
 *
 * <p>The tools never change their input files. Scripts parse standard output, so its format must not change. Further
 * explanations and reports of faults in a file go to standard error.
 *
 * <p><b>Owner:</b> the main thread of each tool. <b>Uses:</b> {@code storage}, {@code tree}, {@code txn},
 * {@code common}, the shell's {@code output}. <b>Invariants:</b> the tools log nothing, so logging need not start. Memory holds at most one tree,
 * or an {@link Outline} of each snapshot, and one record of a transaction log.
 */
package io.paddock.server.toolkit;
