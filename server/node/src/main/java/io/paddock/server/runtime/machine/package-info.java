/**
 * The disk, the clock and the network that a server uses. A server process uses the real disk, clock and network. A program that embeds a
 * server may replace them. Tests do that to advance the clock, or to inject disk and network failures.
 *
 * <p><b>Uses:</b> {@code storage}, for the disk interface.
 */
package io.paddock.server.runtime.machine;
