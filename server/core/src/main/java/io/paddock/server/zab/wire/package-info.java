/**
 * The packets that a leader and its learners exchange, and their payloads. All are immutable.
 *
 * <p><b>Uses:</b> {@code ensemble}, {@code txn}, {@code space}. <b>Rules:</b> specification, quorum protocol 7.
 */
package io.paddock.server.zab.wire;
