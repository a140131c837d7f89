/**
 * What a running server does after {@code paddock recover}. Nothing here acts in an ensemble that was never recovered.
 *
 * <p>{@link DisasterRecovery} is the only entry, and the roles and phases see it as a {@code HistoryGuard}. It joins two sets of rules that do not
 * use each other. {@link RecoveryFence} keeps the recovered history apart from others. {@link VoterGuard} makes a change of the member list safe,
 * until the recovery ends. Both read {@link RecoveryState}, which follows the mark in the tree.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab}, {@code election}, {@code ensemble}, {@code tree}, {@code replica.context}.
 * <b>Rules:</b> hazards H52, H54 and H55, and decision 0043.
 */
package io.paddock.server.replica.recovery;
