/**
 * Help and completion for the subcommands that are implemented by scripts. These subcommands need a shell, or a JVM with its own flags, so
 * {@code bin/paddock} runs the script without starting Java first. {@code HelpTest} compares the options here with those of the scripts.
 */
package io.paddock.server.command.scripts;
