package io.paddock.server.runtime.member;

import io.paddock.server.metrics.LogLimiter;
import java.util.concurrent.TimeUnit;

/**
 * Notices that this member flaps: it joins one leader in one epoch and loses it at once, again and again. Two servers
 * with the same number throw each other out like that, for ever, and only the leader sees why. Owned by the replica
 * thread.
 */
final class FlapDetector {

    /** So many are no chance. */
    private static final int MANY = 4;

    private static final long SHORT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private boolean stays;
    private long leader;
    private long epoch;
    private long sinceNanos;
    private int inARow;
    private final LogLimiter many = new LogLimiter(60, "");

    void begin(long withLeader, long inEpoch, long nowNanos) {
        if (withLeader != leader || inEpoch != epoch) {
            forget();
        }
        stays = true;
        leader = withLeader;
        epoch = inEpoch;
        sinceNanos = nowNanos;
    }

    /** Does nothing if none has begun. */
    void end(long nowNanos) {
        if (stays) {
            stays = false;
            if (nowNanos - sinceNanos < SHORT_NANOS) {
                inARow++;
            } else {
                forget();
            }
        }
    }

    private void forget() {
        inARow = 0;
        many.reset();
    }

    /** Whether each of them would be one line too many. */
    boolean isFlapping() {
        return inARow >= MANY;
    }

    /** Whether it is time to say that they are many; says so once a minute. */
    boolean toBeTold(long nowNanos) {
        return isFlapping() && many.tryLog(nowNanos) != null;
    }
}
