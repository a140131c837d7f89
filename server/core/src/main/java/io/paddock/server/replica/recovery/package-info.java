/**
 * The rules that a running server follows after {@code paddock recover}. They have no effect in an ensemble that was never recovered.
 *
 * <p>{@link DisasterRecovery} is the only entry point, and the roles and phases use it as a {@code HistoryGuard}. It combines two
 * independent sets of rules. {@link RecoveryFence} keeps the recovered history separate from other histories. {@link VoterGuard} makes a
 * change of the member list safe, until the recovery ends. Both read {@link RecoveryState}, which identifies the recovery that the server's
 * data comes from.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab}, {@code election}, {@code ensemble}, {@code tree}, {@code replica.context}.
 * <b>Rules:</b> hazards H52, H54 and H55, and decision 0043.
 */
package io.paddock.server.replica.recovery;
