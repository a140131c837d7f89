/**
 * The state that a server keeps across role changes.
 *
 * <p>{@link History} has the end of the log, the durable and the committed zxid, and the epochs. {@link RecentTxns} has the newest
 * transactions, from which {@link SyncPlan} brings a learner up to date. {@link Self} passes all this state to a role, together with the
 * {@link HistoryGuard}, which may reject a leader or a learner.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.ages}, {@code zab.peer}, {@code zab.wire}.
 */
package io.paddock.server.zab.history;
