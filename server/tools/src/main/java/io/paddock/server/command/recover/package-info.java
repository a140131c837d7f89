/**
 * {@code paddock recover}: queries the other servers, shows the plan, and writes the configuration. {@code QuorumRecovery} handles the
 * data.
 *
 * <p><b>Owner:</b> the main thread. <b>Uses:</b> {@code command.servers}, {@code command.terminal}, {@code config}, {@code storage}.
 */
package io.paddock.server.command.recover;
