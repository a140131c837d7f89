package io.paddock.server.zab;

import io.paddock.server.zab.history.Self;
import io.paddock.server.zab.learner.Master;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.peer.ZabOptions;
import io.paddock.server.zab.wire.LeaderInfo;

/**
 * Measures for how long a learner has heard nothing from its leader, and ends the role at {@code syncLimit}. A Paddock leader sends PINGs much
 * more often than it must, and identifies itself ({@link LeaderInfo}). So its silence is suspicious sooner, and {@code FailoverPolicy} may act on it.
 *
 * <ol>
 *   <li>The clock runs only while this peer runs itself: of a time in which it did not look, little counts. So its own pause
 *       is no silence of the leader, and neither is one of the whole machine.
 *   <li>Before the shorter limit is believed the world is asked for what has arrived and was not told yet: what lies unread
 *       was not silence. Neither is a part of a packet that takes its time on a slow line.
 * </ol>
 *
 * <p>Owned by the replica thread.
 */
final class LeaderSilence {

    /** Toward {@code syncLimit}, this much of the time between two checks counts. More is a pause, and less may be a busy machine. */
    private static final long PAUSE_MS_MIN = 1_000;

    private final ZabOptions options;
    private final Master master;
    private final long link;
    private final boolean leaderIsOurs;
    private long silentMs;
    /** By the clock of the limit. */
    private long awaitedMs;

    private long lookedMs;
    /** Whether the world was asked for what is not told yet. */
    private boolean asked;

    private boolean nothingIsUnread;

    LeaderSilence(Self self, Master master, long link, LeaderInfo leader, long nowMs) {
        this.options = self.options();
        this.master = master;
        this.link = link;
        this.leaderIsOurs = leader.ours();
        this.lookedMs = nowMs;
    }

    /** A packet of the leader, or a part of one, has come. */
    void onHeard(long nowMs) {
        look(nowMs);
        silentMs = 0;
        awaitedMs = 0;
        asked = false;
        nothingIsUnread = false;
    }

    private void look(long nowMs) {
        // A check comes later than this only if the server has got no processor.
        long lateMs = 2 * ZabOptions.CHECK_INTERVAL_MS;
        silentMs += Math.min(nowMs - lookedMs, Math.max(lateMs, usualMs() - silentMs));
        awaitedMs += Math.min(nowMs - lookedMs, PAUSE_MS_MIN);
        lookedMs = nowMs;
    }

    /** The silence that every leader has between its PINGs. Up to this total, a pause of this server counts as silence. */
    private long usualMs() {
        return Math.min(options.pingMs() + options.pingMs() / 4, options.silenceMs() / 4);
    }

    /** Null while the leader is not to be left; otherwise the role that follows. */
    Looking onTick(long nowMs, EnsembleEffects effects) {
        look(nowMs);
        if (awaitedMs >= options.syncLimitMs()) {
            effects.unlink(link, "silence");
            return new Looking(master + " sent nothing for " + awaitedMs + " ms", false, master.sid());
        }
        if (!asked && leaderIsOurs && silentMs >= options.suspicionMs()) {
            asked = true;
            effects.catchUp(link);
        }
        return null;
    }

    /** Returns for how long this server may skip its checks. The whole time counts as silence, even if the next check is a little late. */
    long idleMs() {
        return usualMs() - silentMs - ZabOptions.CHECK_INTERVAL_MS;
    }

    /** Nothing of the leader is unread. */
    void onCaughtUp() {
        nothingIsUnread = asked;
    }

    /** See {@link InSync#silentMs}. */
    long suspiciousMs() {
        return nothingIsUnread ? silentMs : 0;
    }

    /** See {@link EnsembleRole#cutOffMs}. */
    long cutOffMs() {
        return suspiciousMs() >= options.silenceMs() ? awaitedMs : 0;
    }
}
