/**
 * Session ages (the time since each session's last activity), as voters store them ({@link SessionAges}) and send them
 * ({@link AgeMessage}). They let a new leader continue each session's timeout where its predecessor left off. {@code LeaderAges} explains
 * why that is safe. {@link Grace} and {@link GracePromise} define the grace period in which a server that may be cut off keeps responding.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.wire}, {@code txn}. <b>Rules:</b> quorum protocol 13, and decisions 0049 and 0051.
 */
package io.paddock.server.zab.ages;
