/**
 * The TLS room: encrypts the connections of other rooms, and keeps the certificates for it up to date.
 *
 * <p>{@link LiveTls} is the TLS of one kind of connections (clients, other servers): it makes the handler that encrypts, from
 * what the stores hold now. {@link Renewal} looks for new files and for certificates that will expire. {@link TlsGuard} stands
 * behind the handler that encrypts and keeps failed handshakes from the protocol, {@link FirstByte} lets plain
 * connections through where both are taken, and {@link PlaintextAlert} answers them where they are not. {@link AcceptingHandler} lets a handshake take its turn in the {@link
 * HandshakeQueue}; {@link NativeEngines} encrypt instead of Java's where an operator asks for it.
 *
 * <p><b>Owner:</b> none for {@code LiveTls}, which any thread may ask; handlers belong to the loop of their connection. Handshakes
 * are calculated by threads of their own, {@code paddock-tls-clients} and {@code paddock-tls-servers}: one takes about as
 * long as a thousand reads, and members must find each other while clients come in crowds. <b>Uses:</b>
 * {@code metrics}, {@code common.tls}, Netty. <b>Rules:</b> operations, section 5.
 */
package io.paddock.server.tls;
