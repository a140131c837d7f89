/**
 * The context that all parts of a replica share: the options, the listener, the time of the current step and the duration of an fsync.
 * {@code RecoveryMark} records a recovery or a restore in the tree.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> no other part of {@code replica}.
 */
package io.paddock.server.replica.context;
