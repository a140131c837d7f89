package io.paddock.server.runtime.clients;

import java.util.SplittableRandom;

/**
 * Samples a stream of amounts, such as request sizes in bytes, with a probability that is proportional to the amount. For example, a client
 * that sends half of all bytes gets half of the total weight of the samples. Takes about {@link #PER_SECOND} samples per second at any
 * load, and samples every amount if fewer arrive. Owned by one event loop.
 */
final class WeightedSampler {

    static final int PER_SECOND = 32;

    private static final long PERIOD_NANOS = 1_000_000_000;

    private final SplittableRandom random;
    /** The weight of one sample, which is also the mean gap between two samples. */
    private long step = 1;
    /** The amount that remains until the next sample. */
    private long gap = 1;

    private long total;
    private long totalBefore;
    private int samples;
    private long periodStartNanos;

    /** @param nowNanos the time on the monotonic clock */
    WeightedSampler(SplittableRandom random, long nowNanos) {
        this.random = random;
        this.periodStartNanos = nowNanos;
    }

    /** Adds an amount to the stream. Returns its weight if it is sampled, and otherwise 0. */
    long pass(long amount) {
        total += amount;
        if (amount >= step) {
            onSampled(); // A large amount is always sampled, with its own size as the weight.
            return amount;
        }
        gap -= amount;
        if (gap > 0) {
            return 0;
        }
        long weight = step;
        onSampled();
        gap += 1 + random.nextLong(2 * step - 1);
        return weight;
    }

    private void onSampled() {
        if (++samples > 2 * PER_SECOND) { // The load is much higher than in the previous second.
            samples = 0;
            step *= 2;
        }
    }

    /** Adjusts the sampling step to the current load, at most once per second. Call this periodically. */
    void adapt(long nowNanos) {
        long nanos = nowNanos - periodStartNanos;
        if (nanos < PERIOD_NANOS) {
            return;
        }
        double perSecond = (double) (total - totalBefore) * PERIOD_NANOS / nanos;
        step = Math.max(1, (long) (perSecond / PER_SECOND));
        gap = Math.min(gap, 1 + random.nextLong(2 * step - 1));
        totalBefore = total;
        samples = 0;
        periodStartNanos = nowNanos;
    }

    /** Returns the sum of all amounts so far. */
    long total() {
        return total;
    }
}
