package io.paddock.server.runtime.machine;

import io.paddock.server.session.connection.ShardClock;
import java.util.concurrent.TimeUnit;

/**
 * The time by which clients and znodes grow old: sessions, TTLs, containers, and what a {@code Stat} shows. The health
 * checks measure stalls by it too. Members of an ensemble watch each other by the machine's own time, whatever this one does. Any thread.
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
