/**
 * Session ids, session expiry ({@link SessionTable}, {@link SessionClock}), and the sessions that only this server knows ({@link
 * LocalSessions}).
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code replica.stream}, {@code replica.connection}, {@code
 * replica.context}.
 */
package io.paddock.server.replica.sessions;
