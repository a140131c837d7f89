package io.paddock.client;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Determines how long and how often a client retries requests that are safe to repeat. Example:
 * {@code builder.retry(RetryPolicy.within(Duration.ofMinutes(1)))}. Immutable.
 *
 * <ul>
 *   <li>A request that was not sent waits for a connection until the retry deadline. This deadline replaces
 *       {@link ClientBuilder#connectionWait}.
 *   <li>A read is sent again if its response was lost, or if the server throttled it. A {@link ReadBatch} fails if its response is lost
 *       twice, because its size may be the cause.
 *   <li>A write, {@code addWatch} or {@code removeWatches} that the server throttled is sent again, unless a later request has been sent.
 *   <li>A write whose outcome is unknown is never sent again. It fails with {@link MayHaveHappenedException}. Usually a Paddock server can
 *       report the outcome; see {@link ClientBuilder#trackWrites}.
 * </ul>
 *
 * <p>Writes keep the order of the calls, because requests that are not sent yet wait until the retry has been sent. A repeated read may see
 * writes that were submitted after it. When the session expires, all pending requests fail, including those that were never sent. The client
 * does not send them in a {@linkplain ClientBuilder#renewSession renewed session}.
 */
public final class RetryPolicy {

    private final Duration deadline;
    private final long firstPauseMs;
    private final long pauseMsMax;

    private RetryPolicy(Duration deadline, long firstPauseMs, long pauseMsMax) {
        this.deadline = deadline;
        this.firstPauseMs = firstPauseMs;
        this.pauseMsMax = pauseMsMax;
    }

    /**
     * Returns a policy that retries for this long after the call, with pauses that grow from 20 ms to 2 s. The deadline does not interrupt
     * a request in flight.
     */
    public static RetryPolicy within(Duration deadline) {
        return new RetryPolicy(ClientBuilder.requirePositive(deadline, "retry deadline"), 20, 2_000);
    }

    /** Returns a copy with other pauses. The pause doubles with each retry of a request, and jitter shortens it by up to half. */
    public RetryPolicy backoff(Duration first, Duration longest) {
        ClientBuilder.requirePositive(first, "first pause");
        ClientBuilder.requirePositive(longest, "longest pause");
        if (first.compareTo(longest) > 0) {
            throw new IllegalArgumentException(
                    "Invalid backoff: the first pause " + first + " exceeds the longest pause " + longest);
        }
        return new RetryPolicy(deadline, Math.max(1, first.toMillis()), Math.max(1, longest.toMillis()));
    }

    /** Returns how long after a call the client may still retry its request. */
    public Duration deadline() {
        return deadline;
    }

    /** Returns the pause before the next retry, given the number of earlier retries. */
    public Duration pause(int retries, RandomGenerator random) {
        long fullMs = Math.min(pauseMsMax, firstPauseMs << Math.min(retries, Integer.SIZE - 1));
        return Duration.ofMillis(fullMs - random.nextLong(fullMs / 2 + 1));
    }
}
