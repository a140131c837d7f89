/**
 * The floors: servers that do only what no server can leave out, alone or three together. They have no sessions and no failures.
 * One of them keeps {@link Values} too, in a plain way, and one makes {@link Transactions}: these are references, and no strict bounds.
 *
 * <p><b>Owner:</b> the one loop of each process; a log may have a thread. <b>Uses:</b> Netty, the server's log, tree and transactions.
 */
package io.paddock.benchmarks.floor;
