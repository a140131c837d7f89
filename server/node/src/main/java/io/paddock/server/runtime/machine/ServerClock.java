package io.paddock.server.runtime.machine;

import io.paddock.server.session.connection.ShardClock;
import java.util.concurrent.TimeUnit;

/**
 * The clock for sessions, TTLs, containers and the times in a {@code Stat}. The health checks also use it to measure
 * stalls. Timeouts between the servers of an ensemble always use the machine's real clock. Any thread.
 */
public interface ServerClock extends ShardClock {

    /** That of the machine. */
    ServerClock REAL = new ServerClock() {
        @Override
        public long nowMs(long machineNanos) {
            return TimeUnit.NANOSECONDS.toMillis(machineNanos);
        }

        @Override
        public long wallMs() {
            return System.currentTimeMillis();
        }
    };

    /**
     * Monotonic milliseconds.
     *
     * @param machineNanos what {@link System#nanoTime} has just answered: who asks has read it anyway
     */
    @Override
    long nowMs(long machineNanos);

    @Override
    default long nowMs() {
        return nowMs(nanos());
    }

    @Override
    default long nanos() {
        return System.nanoTime();
    }

    /** Milliseconds since 1970. */
    @Override
    long wallMs();
}
