/**
 * The runtime room: assembles a server of the other rooms, gives them threads and a clock, and ends it.
 *
 * <p>Here is what programs and scripts name, and the assembly: {@link PaddockServer} is a running server, {@link Main}
 * the process around it, with its exit codes, {@link PurgeMain} the command that removes old files. Everything else has
 * a room of its own:
 *
 * <ul>
 *   <li>{@code machine}: the disk, the time and the network that a server runs on
 *   <li>{@code settings}: what the configuration means to other rooms
 *   <li>{@code threads}: the replica thread; how threads wait, hand over and share
 *   <li>{@code history}: log and snapshots on disk, and their threads
 *   <li>{@code clients}: serving clients, from the open port to the last answer
 *   <li>{@code member}: how a server runs, as a member of an ensemble or alone
 *   <li>{@code audit}: the audit log
 *   <li>{@code monitoring}: what operators see and ask
 *   <li>{@code rehearsal}: short lives of servers, recorded for a faster start
 * </ul>
 *
 * <p><b>Uses:</b> every room but {@code rehearsal}. Only {@code embedded} depends on this one.
 */
package io.paddock.server.runtime;
