/**
 * {@code paddock recover} restores service after a permanent loss of quorum. It queries the other servers, shows the plan, and writes the
 * configuration. {@code QuorumRecovery}, {@code RecoveryJoin} and {@code RecoveryEnd} change the data files.
 *
 * <p><b>Owner:</b> the main thread. <b>Uses:</b> {@code command.servers}, {@code command.terminal}, {@code config}, {@code storage},
 * {@code admin.verdict} for the next steps, {@code doctor.installation} and {@code toolkit} for a read-only disk with progress.
 */
package io.paddock.server.command.recover;
