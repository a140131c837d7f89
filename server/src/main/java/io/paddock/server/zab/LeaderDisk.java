package io.paddock.server.zab;

/**
 * Whether a leader's own disk is a reason to let another lead (hazards H32, H47).
 *
 * <p>Owned by the replica thread.
 */
final class LeaderDisk {

    private final History history;
    private final ZabOptions options;

    /** When it last moved, or had nothing to do. */
    private long movedMs;

    private long durableSeen;

    /** One transaction at a time is timed on its way to the disk. */
    private long timedZxid;

    private long timedSinceMs;

    LeaderDisk(Self self, long nowMs) {
        this.history = self.history();
        this.options = self.options();
        this.movedMs = nowMs;
        this.durableSeen = history.durable();
        this.timedZxid = history.durable();
    }

    /** Before the proposal is appended. */
    void onProposed(long nowMs) {
        if (history.end() == history.durable()) {
            movedMs = nowMs;
        }
    }

    /** Why the leader is to resign; null if it is not. */
    String onTick(long nowMs) {
        if (history.durable() != durableSeen || history.end() == history.durable()) {
            durableSeen = history.durable();
            movedMs = nowMs;
        }
        if (history.durable() >= timedZxid) {
            timedZxid = history.end();
            timedSinceMs = nowMs;
        }
        if (nowMs - movedMs > options.syncLimitMs()) {
            return "the disk wrote nothing for " + (nowMs - movedMs) + " ms";
        }
        // All writes wait for this disk alone then, which is borne while it is only a little slower than the others.
        boolean isSlow = nowMs - movedMs > options.tickMs() || nowMs - timedSinceMs > options.syncLimitMs();
        return isSlow && history.lag().holdsWritesBack() ? history.lag().toString() : null;
    }
}
