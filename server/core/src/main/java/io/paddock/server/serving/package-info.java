/**
 * Decides when a server serves clients, and how it disconnects them.
 *
 * <p>{@link ServingPeriods} follows the replica's role, and starts and ends each {@link ServingPeriod}, also in read-only mode.
 * {@link MaintenanceTask} moves the leadership ({@link Handover}) and the clients to other servers, for a stop or an operator's command.
 * Meanwhile {@link DrainState} makes the server refuse sessions.
 *
 * <p><b>Owner:</b> the replica thread, unless a class says otherwise. <b>Uses:</b> {@code session}, {@code replica}, {@code zab},
 * {@code tree}. <b>Rules:</b> hazard H26; server semantics, section 10. <b>Invariant:</b> a period is closed before the tree shows anything
 * that its clients must not see.
 */
package io.paddock.server.serving;
