package io.paddock.server.replica.connection;

/** Identifies a client's connection to this server. A session can outlive its connection, so an ID must not refer to the connection's buffers. */
public non-sealed interface ClientConnection extends SessionOwner {}
