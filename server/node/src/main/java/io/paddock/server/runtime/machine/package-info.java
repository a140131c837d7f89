/**
 * The disk, the clock and the network that a server uses. A server process uses the real ones. A program that embeds a
 * server may replace them, which is how tests skip an hour, fail a disk or break a connection.
 *
 * <p><b>Uses:</b> {@code storage}, for the disk interface.
 */
package io.paddock.server.runtime.machine;
