/**
 * The user interface that all subcommands share: text that is safe for a terminal, tables, JSON, progress and exit
 * codes. Used by the main thread.
 */
package io.paddock.server.command.terminal;
