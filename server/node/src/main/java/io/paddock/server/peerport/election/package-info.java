/**
 * The election port. {@link ElectionPort} keeps at most one connection to each other server and delivers the newest notification.
 *
 * <p><b>Owner:</b> the thread that drives the event loop. <b>Uses:</b> {@code names}, {@code transport}, {@code authentication}.
 */
package io.paddock.server.peerport.election;
