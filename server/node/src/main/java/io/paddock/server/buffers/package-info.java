/**
 * The buffers room: what the ports of clients and of peers have to know about Netty's buffers, and about the memory that these have.
 *
 * <p><b>Owner:</b> none; a buffer belongs to the loop of its connection. <b>Uses:</b> Netty, {@code flow}.
 */
package io.paddock.server.buffers;
