package io.paddock.server.replica.connection;

/** Tells the event loops to close the connection of a session. The session itself remains open. */
public record Revocation(long sessionId, CloseReason reason) {}
