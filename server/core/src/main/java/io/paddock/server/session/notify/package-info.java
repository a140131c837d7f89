/**
 * The watches of one event loop's connections. {@link WatchRequests} sets and removes them, and {@link WatchDelivery} turns applied changes
 * into events. {@link ClientStateLimit} limits the memory of the watches and their connections.
 *
 * <p><b>Owner:</b> the event loop. <b>Uses:</b> {@code session.connection}, {@code watch}, {@code tree}, {@code replica}. <b>Rules:</b>
 * client protocol, section 5.
 */
package io.paddock.server.session.notify;
