/**
 * Session ages (the time since each session's last activity), as voters store them ({@link SessionAges}) and send them
 * ({@link AgeMessage}). They let a new leader continue each session's timeout where its predecessor left off. {@code LeaderAges} explains
 * why that is safe.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.wire}, {@code txn}. <b>Rules:</b> quorum protocol 13, and decision 0049.
 */
package io.paddock.server.zab.ages;
