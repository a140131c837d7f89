/**
 * Floor servers, which give lower bounds: they do only the work that every server must do, standalone or in an ensemble
 * of three. They have no sessions and handle no failures. One kind also stores {@link Values} in a simple way, and
 * another applies {@link Transactions}. These two kinds are reference points, not strict bounds.
 *
 * <p><b>Owner:</b> the single event loop of each process; a log may have its own thread. <b>Uses:</b> Netty, the
 * server's log, tree and transactions.
 */
package io.paddock.benchmarks.floor;
