package io.paddock.server.replica.connection;

/**
 * Identifies a client's connection to this server. A session can keep this object after the connection has closed, so an implementation
 * must not reference the connection's buffers.
 */
public non-sealed interface ClientConnection extends SessionOwner {}
