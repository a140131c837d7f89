/**
 * The audit log, which records the actions of clients and operators in ZooKeeper's format.
 *
 * <p>{@link AuditTrail} collects the events of a step. {@link AuditLog} writes them, through {@code LogbackBatches}
 * where possible. <b>Uses:</b> {@code logging}.
 */
package io.paddock.server.runtime.audit;
