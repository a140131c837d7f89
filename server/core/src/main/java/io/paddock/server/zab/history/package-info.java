/**
 * What a server keeps from one role to the next.
 *
 * <p>{@link History} has the end of the log, the durable and the committed zxid, and the epochs. {@link RecentTxns}
 * has the newest transactions, from which {@link SyncPlan} brings a learner up to date. {@link Self} passes all of it
 * to a role, with the {@link HistoryGuard} that may object to a leader or a learner.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.ages}, {@code zab.peer}, {@code zab.wire}.
 */
package io.paddock.server.zab.history;
