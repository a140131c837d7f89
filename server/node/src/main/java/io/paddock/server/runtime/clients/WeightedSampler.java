package io.paddock.server.runtime.clients;

import java.util.SplittableRandom;

/**
 * Samples a stream of amounts so that each unit has the same probability. A client that sends half of all bytes
 * therefore gets half of the weight in the samples by bytes. It takes about {@link #PER_SECOND} samples per second at
 * any load, and samples everything below that rate. Owned by one event loop.
 */
final class WeightedSampler {

    static final int PER_SECOND = 32;

    private static final long PERIOD_NANOS = 1_000_000_000;

    private final SplittableRandom random;
    /** What one draw stands for. */
    private long step = 1;
    /** So much passes before the next draw. */
    private long gap = 1;

    private long total;
    private long totalBefore;
    private int drawn;
    private long periodStartNanos;

    /** @param nowNanos of the monotonic clock */
    WeightedSampler(SplittableRandom random, long nowNanos) {
        this.random = random;
        this.periodStartNanos = nowNanos;
    }

    /** So much passes. Answers for how much of the stream it stands if it is drawn, or 0. */
    long pass(long amount) {
        total += amount;
        if (amount >= step) {
            drawn(); // With certainty, and then it stands for itself.
            return amount;
        }
        gap -= amount;
        if (gap > 0) {
            return 0;
        }
        long weight = step;
        drawn();
        gap += 1 + random.nextLong(2 * step - 1);
        return weight;
    }

    private void drawn() {
        if (++drawn > 2 * PER_SECOND) { // Much more than in the second before.
            drawn = 0;
            step *= 2;
        }
    }

    /** To be called now and then: looks how much passes now. */
    void adapt(long nowNanos) {
        long nanos = nowNanos - periodStartNanos;
        if (nanos < PERIOD_NANOS) {
            return;
        }
        double perSecond = (double) (total - totalBefore) * PERIOD_NANOS / nanos;
        step = Math.max(1, (long) (perSecond / PER_SECOND));
        gap = Math.min(gap, 1 + random.nextLong(2 * step - 1));
        totalBefore = total;
        drawn = 0;
        periodStartNanos = nowNanos;
    }

    /** All that has passed so far. */
    long total() {
        return total;
    }
}
