/**
 * The sockets of clients, with Netty. {@link ClientPort} accepts connections and assigns each to an event loop. A connection's bytes pass these handlers:
 *
 * <ol>
 *   <li>{@link ClientTls} installs the handlers that decrypt, if the port has TLS.
 *   <li>{@link FourLetterHandler} answers a four-letter command, or removes itself. For an admin request, it first adds {@link AdminRequestHandler}.
 *   <li>{@link FrameHandler} cuts the stream into frames for the loop's {@code SessionShard}.
 *   <li>{@link AdmissionHandler} enforces the connection limits, and installs the others.
 * </ol>
 *
 * <p>{@link SocketMemory} bounds sockets without a session and incomplete requests. {@link RequestPacer} enforces the rate limits, and
 * {@link DeadConnections} frees the places of clients that are gone.
 *
 * <p>The shard responds through {@link SocketLink}. Reference-counted buffers do not leave this package.
 *
 * <p><b>Owner:</b> the event loops. <b>Uses:</b> {@code session}, {@code flow}, {@code auth}, {@code tls}, {@code buffers}, Netty. <b>Rules:</b> client
 * protocol, sections 1.3, 1.4, 2.1 and 2.2; server semantics, section 12.
 */
package io.paddock.server.clientport;
