/**
 * {@code bin/paddock}, the one command for operators. {@link io.paddock.server.command.PaddockMain} lists the subcommands.
 *
 * <p>Subcommands print through {@code terminal} and reach servers through {@code servers}. Each runs on the main thread of its own process.
 */
package io.paddock.server.command;
