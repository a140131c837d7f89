/**
 * The audit room: what clients and operators did, in the lines and words of ZooKeeper's audit log.
 *
 * <p>{@link AuditTrail} collects the events of a step, {@link AuditLog} writes them, by {@code LogbackBatches} where it can. <b>Uses:</b> {@code logging}.
 */
package io.paddock.server.runtime.audit;
