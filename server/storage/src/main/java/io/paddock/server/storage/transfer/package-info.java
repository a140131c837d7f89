/**
 * State transfer from a leader to a learner. {@link LogDiff} sends transactions from the leader's log. {@link
 * SnapshotIntake} receives a snapshot, into a {@link SnapshotSpool} if the heap cannot hold two trees. {@link HistoryKeeper}
 * truncates or replaces the learner's history, and writes its epochs. {@link StandaloneGuard} keeps it from removing a standalone server's writes.
 *
 * <p><b>Owner:</b> each transfer belongs to one thread. <b>Uses:</b> the other storage packages, {@code tree}, {@code ensemble}, {@code zab}.
 */
package io.paddock.server.storage.transfer;
