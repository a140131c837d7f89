package io.paddock.server.runtime.member;

import io.paddock.server.metrics.LogLimiter;
import java.util.concurrent.TimeUnit;

/**
 * Detects that this server flaps: it repeatedly joins the same leader in the same epoch, and loses the connection soon after. Two
 * servers with the same id displace each other like that indefinitely, and only the leader can see the cause. Owned by the replica
 * thread.
 */
final class FlapDetector {

    /** The server counts as flapping after this many short connections in a row. */
    private static final int FLAPS_MIN = 4;

    private static final long SHORT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private boolean joined;
    private long leader;
    private long epoch;
    private long sinceNanos;
    private int inARow;
    private final LogLimiter warnings = new LogLimiter(60, "");

    void begin(long withLeader, long inEpoch, long nowNanos) {
        if (withLeader != leader || inEpoch != epoch) {
            reset();
        }
        joined = true;
        leader = withLeader;
        epoch = inEpoch;
        sinceNanos = nowNanos;
    }

    /** Records the loss of the leader. Does nothing if this server had not joined one. */
    void end(long nowNanos) {
        if (joined) {
            joined = false;
            if (nowNanos - sinceNanos < SHORT_NANOS) {
                inARow++;
            } else {
                reset();
            }
        }
    }

    private void reset() {
        inARow = 0;
        warnings.reset();
    }

    /** Returns true if the server flaps, so that its role changes should not be logged one by one. */
    boolean isFlapping() {
        return inARow >= FLAPS_MIN;
    }

    /** Returns true if a warning about the flapping is due, which is at most once a minute. */
    boolean isWarningDue(long nowNanos) {
        return isFlapping() && warnings.tryLog(nowNanos) != null;
    }
}
