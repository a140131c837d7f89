/**
 * {@code bin/paddock}, the command-line tool for operators. {@link io.paddock.server.command.PaddockMain} lists the subcommands.
 * {@link io.paddock.server.command.Rehearsal} is the warm-up for its CDS archive.
 *
 * <p>Subcommands print through the {@code terminal} package, and connect to servers through the {@code servers} package. Each subcommand
 * runs on the main thread of its own process.
 */
package io.paddock.server.command;
