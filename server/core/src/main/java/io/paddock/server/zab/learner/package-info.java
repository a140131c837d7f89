/**
 * The parts that followers and observers share: their {@link Master}, the sessions to report to it, their ages, and the move to
 * its next epoch.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.ages}, {@code zab.history}, {@code zab.peer}, {@code zab.wire}, and the
 * epoch limit of {@code zab.leader}.
 */
package io.paddock.server.zab.learner;
