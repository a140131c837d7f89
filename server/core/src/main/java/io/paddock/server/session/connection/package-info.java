/**
 * The state of one client connection, and the interfaces through which the session layer reaches the rest of the server.
 *
 * <p>A {@link Connection} has a {@link RequestQueue}, which owns its {@link Request}s and their order, and an {@link Output}, which the
 * {@link Outbox} sends through the {@link ClientLink}.
 *
 * <p><b>Owner:</b> the event loop. <b>Uses:</b> {@code flow}, {@code read}, {@code replica}.
 */
package io.paddock.server.session.connection;
