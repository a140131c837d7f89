package io.paddock.server.metrics;

import java.util.concurrent.TimeUnit;

/** Something that happens again and again, and that the log tells of at most once in an interval. Any thread. */
public final class Repetition {

    private final long intervalNanos;
    private final String more;
    private boolean told;
    private long toldNanos;
    private long untold;

    /** @param more how a line ends that stands for others too; {@code %s} is their number */
    public Repetition(long intervalSeconds, String more) {
        this.intervalNanos = TimeUnit.SECONDS.toNanos(intervalSeconds);
        this.more = more;
    }

    /** It has happened. Answers how the line ends that tells of it, or null if it is only counted this time. */
    public synchronized String ending(long nowNanos) {
        if (isRecent(nowNanos)) {
            untold++;
            return null;
        }
        String ending = untold == 0 ? "" : more.formatted(untold);
        told = true;
        toldNanos = nowNanos;
        untold = 0;
        return ending;
    }

    /** Whether it would only be counted. */
    public synchronized boolean isRecent(long nowNanos) {
        return told && nowNanos - toldNanos < intervalNanos;
    }

    /** What happens next is something new. */
    public synchronized void forget() {
        told = false;
        untold = 0;
    }
}
