/**
 * The components that followers and observers share: their {@link Master}, the active sessions to report, the session ages, and the
 * rollover to the next epoch.
 *
 * <p><b>Owner:</b> the replica thread. <b>Uses:</b> {@code zab.ages}, {@code zab.history}, {@code zab.peer}, {@code zab.wire}, and the
 * epoch limit of {@code zab.leader}.
 */
package io.paddock.server.zab.learner;
