/**
 * The audit log, which records the actions of clients and operators in ZooKeeper's format.
 *
 * <p>{@link AuditTrail} collects the events while the replica thread applies a batch of commits. {@link AuditLog} writes them, through
 * {@code LogbackBatches} where possible. <b>Uses:</b> {@code logging}.
 */
package io.paddock.server.runtime.audit;
