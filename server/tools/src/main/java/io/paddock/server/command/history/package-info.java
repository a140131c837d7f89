/**
 * {@code paddock history} and {@code paddock restore-subtree}.
 *
 * <p>Both read a {@code Source}: a running server, a data directory or backups. Every source returns its results in pages, with the same
 * JSON fields as the AdminServer's {@code history} command. The output is therefore the same for all sources.
 *
 * <p><b>Owner:</b> the main thread. <b>Uses:</b> {@code command.servers}, {@code command.terminal}, {@code admin.history},
 * {@code storage.history}, {@code backup}, {@code journal}, the shell's import.
 */
package io.paddock.server.command.history;
