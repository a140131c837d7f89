/**
 * Sockets and threads: the one place of the client that knows Netty's pipeline. A {@link
 * io.paddock.client.transport.ClientLoop} is the I/O thread of any number of clients, a {@link
 * io.paddock.client.transport.ChannelSetup} is where TLS comes in.
 *
 * <p><b>Owner:</b> the I/O thread; the pool of threads for callbacks may be used by any. <b>Uses:</b> {@code common}.
 *
 * <p><b>Internal.</b> Any release may change this package. Only {@code ClientLoop} and {@code ChannelSetup} are public API.
 */
package io.paddock.client.transport;
