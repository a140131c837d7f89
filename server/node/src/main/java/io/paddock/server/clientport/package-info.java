/**
 * Handles client sockets with Netty. {@link ClientPort} accepts connections and assigns each to an event loop. A connection's bytes
 * pass through these handlers:
 *
 * <ol>
 *   <li>{@link ClientTls} installs the handlers that decrypt, if the port has TLS.
 *   <li>{@link FourLetterHandler} responds to a four-letter command, or removes itself. For an admin request, it first adds
 *       {@link AdminRequestHandler}.
 *   <li>{@link FrameHandler} splits the stream into frames for the loop's shard ({@code SessionShard}), which processes the requests.
 *   <li>{@link AdmissionHandler} enforces the connection limits, and installs the other handlers.
 * </ol>
 *
 * <p>{@link SocketMemory} bounds the memory of sockets without a session and of incomplete requests. {@link RequestPacer} enforces the rate
 * limits, and {@link DeadConnections} closes dead connections when a connection limit would otherwise refuse a new connection.
 *
 * <p>The shard responds through {@link SocketLink}. Reference-counted buffers do not leave this package.
 *
 * <p><b>Owner:</b> the event loops. <b>Uses:</b> {@code session}, {@code flow}, {@code auth}, {@code tls}, {@code buffers}, {@code admin.key}, Netty.
 * <b>Rules:</b> client protocol, sections 1.3, 1.4, 2.1 and 2.2; server semantics, section 12.
 */
package io.paddock.server.clientport;
