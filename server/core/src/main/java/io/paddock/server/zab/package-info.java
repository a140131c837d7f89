/**
 * ZAB, as one server takes part in it. This package has the roles, and its subpackages have their parts.
 *
 * <p>An {@link EnsembleRole} receives an event, emits effects and returns the next role. A learner is {@link
 * Discovering}, then {@link Synchronizing} or {@link Restoring}, then {@link Following} or {@link Observing}. A leader
 * is {@link Establishing}, then {@link Leading}. Every role starts from {@link Looking} and returns to it. A
 * standalone server leads from the start, and its own log is the quorum.
 *
 * <p>The roles are a sealed type, so they share this package. Classes that choose the next role, such as {@link
 * LeaderTransfer}, are here too.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code ensemble}, {@code txn}, {@code space}. <b>Rules:</b>
 * specification, quorum protocol 6 to 12, and its hazards. <b>Invariants</b>, checked after every simulated step: an
 * epoch has one leader. Proposals are committed in zxid order, without gaps, and only when a quorum has them on disk.
 * What a server claims or acknowledges is on its disk.
 */
package io.paddock.server.zab;
