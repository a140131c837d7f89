/**
 * Writes the file format of the shell's {@code export} command, for the backup tool, the history and the console.
 *
 * <p>The shell has its own writer, because the only module that both the shell and the server use has no JSON library.
 * {@code ConsoleExportTest} compares the output of both byte by byte.
 *
 * <p><b>Owner:</b> none; there is no state. <b>Uses:</b> {@code common}, {@code tree}, {@code json}.
 */
package io.paddock.server.export;
