/**
 * The parts that the election port and the quorum port share: the event loop, sockets, TLS, outgoing connections, options and events.
 *
 * <p><b>Owner:</b> the thread that drives the {@link PeerLoop}. <b>Uses:</b> {@code names}.
 */
package io.paddock.server.peerport.transport;
