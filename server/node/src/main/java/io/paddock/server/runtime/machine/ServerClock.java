package io.paddock.server.runtime.machine;

import io.paddock.server.session.connection.ShardClock;
import java.util.concurrent.TimeUnit;

/**
 * The clock for sessions, TTLs, containers and the times in a {@code Stat}. The health checks also use it to measure stalls. Timeouts
 * between the servers of an ensemble always use the machine's real clock. Thread-safe.
 */
public interface ServerClock extends ShardClock {

    /** The machine's real clock. */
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
     * Returns the monotonic time in milliseconds.
     *
     * @param machineNanos a current result of {@link System#nanoTime}, which the caller has read anyway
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

    /** Returns the milliseconds since 1970. */
    @Override
    long wallMs();
}
