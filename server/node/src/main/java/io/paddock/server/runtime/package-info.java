/**
 * Assembles a server, gives it threads and a clock, and stops it. The logic that handles the data is in the {@code core} and
 * {@code storage} modules.
 *
 * <p>{@link PaddockServer} is a running server, {@link Main} is the process that runs it, and {@link PurgeMain} is the command that removes
 * old files.
 *
 * <p>The subpackages contain the components: {@code machine} (disk, time and network), {@code settings} (options for the core),
 * {@code threads} (the replica thread and the tree lock), {@code history} (the threads of the log and of snapshots), {@code clients}
 * (the client port), {@code member} (a standalone server, or a member of an ensemble) and {@code scripts} (support for the scripts).
 * {@code monitoring}, {@code logging} and {@code audit} report to operators.
 *
 * <p><b>Uses:</b> every other package of this module except {@code embedded}.
 */
package io.paddock.server.runtime;
