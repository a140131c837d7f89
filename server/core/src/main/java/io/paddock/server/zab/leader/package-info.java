/**
 * The components of a leader: {@link Broadcast}, its {@link Learners}, the quorums that a proposal needs ({@link ProposalQuorums}), syncs,
 * the ensemble's capacity, grace periods ({@link LeaderGrace}), the limit on queued proposals ({@link FollowerWindows}),
 * and the checks that make it step down. An observer master uses some of them too.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.ages}, {@code zab.history}, {@code zab.peer}, {@code zab.wire}.
 */
package io.paddock.server.zab.leader;
