package io.paddock.server.zab.leader;

import java.util.ArrayDeque;

/**
 * Counts the PINGs sent to a learner since it began to serve, and estimates the latency of its connection. Responses
 * arrive in order, so counting them matches each response to its PING. Owned by the replica thread.
 */
public final class Pings {

    /** The number of round trips that must be measured before a connection can count as high-latency. */
    public static final int SAMPLES_MIN = 8;

    private record Timed(long number, long sentMs) {}

    private long sent;
    private long responses;

    /** The PINGs without a response whose round trip is being measured, oldest first. */
    private final ArrayDeque<Timed> timed = new ArrayDeque<>();
    /** The send time of the latest measured PING that has got a response. */
    private long followedAtMs = SessionReports.NEVER;

    private int samples;

    /**
     * True once a PING has got its response within the same millisecond. One such PING is enough, because load can delay other responses
     * but does not change the network's latency.
     */
    private boolean isLowLatency;

    void onSent() {
        sent++;
    }

    /** Starts measuring the round trip of the PING that has just been sent. */
    public void timeLast(long nowMs) {
        if (sent > responses) {
            timed.add(new Timed(sent, nowMs));
        }
    }

    public void onAnswered(long nowMs) {
        responses++;
        if (!timed.isEmpty() && timed.peek().number() == responses) {
            followedAtMs = timed.remove().sentMs();
            isLowLatency |= nowMs == followedAtMs;
            samples = Math.min(samples + 1, SAMPLES_MIN);
        }
    }

    /** Returns the latest time at which the learner is known to have followed this leader. */
    public long followedAtMs() {
        return followedAtMs;
    }

    public long sent() {
        return sent;
    }

    public long answered() {
        return responses;
    }

    /** True if the latency is so high that saving a round trip is worth an extra packet. No guarantee depends on this estimate. */
    boolean areSlow() {
        return !isLowLatency && samples == SAMPLES_MIN;
    }
}
