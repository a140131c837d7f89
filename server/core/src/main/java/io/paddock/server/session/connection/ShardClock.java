package io.paddock.server.session.connection;

/** The time, as an event loop sees it. */
public interface ShardClock {

    /** Monotonic milliseconds. */
    long nowMs();

    /** The same, for who has just read {@link #nanos}: that may spare a second look at the clock. */
    default long nowMs(long nanos) {
        return nowMs();
    }

    /** Monotonic nanoseconds, for latencies. */
    long nanos();

    /** Milliseconds since 1970. */
    long wallMs();
}
