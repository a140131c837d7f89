/**
 * Who watches what: the watches that the connected server holds for this client, and the watchers behind them.
 *
 * <p><b>Owner:</b> the I/O thread. <b>Uses:</b> {@code client} (its words), {@code common}. <b>Rules:</b> specification,
 * client protocol 5.
 *
 * <p><b>Internal.</b> Any release may change this package.
 */
package io.paddock.client.watch;
