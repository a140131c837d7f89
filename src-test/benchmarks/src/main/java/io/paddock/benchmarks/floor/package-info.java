/**
 * The floors: servers that do only what no server can leave out, alone or three together. They have no tree, no sessions and no failures.
 * One of them keeps {@link Values} too, in a plain way: it is a reference, and no strict bound.
 *
 * <p><b>Owner:</b> the one loop of each process; a log may have a thread. <b>Uses:</b> Netty, the server's log.
 */
package io.paddock.benchmarks.floor;
