/**
 * The {@code export} command, and the format of its files. The command's thread owns all state.
 *
 * <p><b>Uses:</b> {@code command}, {@code output}, {@code subtree}, the client's {@code compound}.
 */
package io.paddock.client.cli.export;
