/**
 * Encrypts the connections of other packages with TLS, and reloads the certificates.
 *
 * <p>{@link LiveTls} creates the TLS handlers for one kind of connection (clients or other servers) from the current key store and trust
 * store. {@link Renewal} checks for changed files and expiring certificates. {@link TlsGuard} follows the TLS handler, and hides failed
 * handshakes from the protocol's handlers. {@link TlsDetector} lets plaintext connections through on a port that accepts both kinds, and
 * {@link PlaintextAlert} responds to them on a TLS-only port. {@link AcceptingHandler} submits handshake steps to the
 * {@link HandshakeQueue}. {@link NativeEngines} replaces Java's TLS engine if the operator enables it.
 *
 * <p><b>Owner:</b> none for {@code LiveTls}, which any thread may use. Handlers belong to the event loop of their connection. Handshakes
 * run on separate threads, {@code paddock-tls-clients} and {@code paddock-tls-servers}: a handshake takes about as long as 1,000 read
 * requests, and servers must be able to connect to each other during a burst of client connections. <b>Uses:</b> {@code metrics},
 * {@code common.tls}, Netty. <b>Rules:</b> operations, section 5.
 */
package io.paddock.server.tls;
