package io.paddock.server.descriptors;

import io.paddock.server.metrics.LogLimiter;
import io.paddock.server.metrics.ProcessGauges;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the process can spare a file descriptor for an accepted connection. Thread-safe.
 *
 * <p>Connections are counted as they open and close. The number of all other descriptors, including the descriptors of an application that
 * embeds the server, is measured. A measurement is expensive, because it lists every open descriptor. So it is repeated only while
 * connections arrive. It runs on a background thread, unless a connection is about to be refused.
 */
public final class DescriptorBudget {

    /** The limit applies to the process, so all its servers share one budget. */
    public static final DescriptorBudget PROCESS = new DescriptorBudget(
            ProcessGauges::maxDescriptors, ProcessGauges::openDescriptors, System::nanoTime, task -> {
                Thread thread = new Thread(task, "paddock-descriptors");
                thread.setDaemon(true);
                thread.start();
            });

    private static final Logger LOG = LoggerFactory.getLogger(DescriptorBudget.class);

    private static final int RESERVE_MAX = 96;
    private static final int IDLE_CONNECTIONS_MIN = 8;
    private static final long MEASURE_PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    /**
     * The purpose of a connection, from lowest to highest priority. Connections for each purpose must leave some descriptors free for the
     * higher priorities. Even the highest priority leaves some free for files and outgoing connections.
     */
    public enum Use {
        SESSION(RESERVE_MAX, "a client session"),
        /** Until its first bytes arrive, a connection may be for a four-letter command, so it has a higher priority than a session. */
        CLIENT_PORT(84, "a connection to the client port"),
        ADMIN_SERVER(72, "a connection to the AdminServer"),
        /** A health probe must still be accepted while this port, the election port and the quorum port hold idle connections. */
        METRICS_PORT(40, "a connection to the metrics port"),
        PEER_PORT(32, "a connection to the election or quorum port");

        /** The number of descriptors that such a connection must leave free. It is scaled down if the process has a very low limit. */
        private final int reserved;

        private final String description;

        Use(int reserved, String description) {
            this.reserved = reserved;
            this.description = description;
        }
    }

    /** {@code available} is the limit minus the descriptors that are not connections. */
    private record Measurement(long limit, long available, long expiresNanos) {}

    private final LongSupplier limit;
    private final LongSupplier open;
    private final LongSupplier nanoTime;
    private final Executor background;
    private final AtomicLong connections = new AtomicLong();
    private final AtomicBoolean measuring = new AtomicBoolean();
    private final LogLimiter warnings = new LogLimiter(Use.values().length);

    /** Null before the first connection. */
    private volatile Measurement last;

    /** {@code limit} and {@code open} return 0 if the number is unknown. */
    DescriptorBudget(LongSupplier limit, LongSupplier open, LongSupplier nanoTime, Executor background) {
        this.limit = limit;
        this.open = open;
        this.nanoTime = nanoTime;
        this.background = background;
    }

    /** Counts a connection that was just accepted, until {@link #release}. Returns false, and counts nothing, if it must be closed. */
    boolean tryAcquire(Use use) {
        connections.incrementAndGet();
        if (isExceeded(use)) {
            release();
            return false;
        }
        return true;
    }

    void release() {
        connections.decrementAndGet();
    }

    /** Returns true if fewer descriptors are free than a connection for this purpose must leave free. */
    public boolean isExceeded(Use use) {
        if (room(use) >= 0) {
            return false;
        }
        measureIfExpired();
        return room(use) < 0;
    }

    /**
     * Returns how many idle connections a port may keep before it closes the oldest. Idle connections must not displace clients or
     * lock out the port's real users.
     */
    public long idleConnectionsMax() {
        return Math.max(IDLE_CONNECTIONS_MIN, room(Use.SESSION) / 2);
    }

    public void warnOfRefusal(Use use) {
        warnings.warn(
                LOG,
                use,
                () -> "Too many open files: refused " + use.description + ". This process may open "
                        + measurement().limit + " files and has " + connections.get()
                        + " connections; it keeps the last descriptors for its data files and the other servers."
                        + " Fix the client that leaks connections, or raise the limit (ulimit -n, or LimitNOFILE with systemd)",
                nanoTime.getAsLong());
    }

    /**
     * Returns how many more connections for this purpose fit. If the process has a very low limit, the reserve of free descriptors shrinks
     * to a third of the available descriptors.
     */
    long room(Use use) {
        long available = measurement().available;
        long reserve = Math.min(RESERVE_MAX, available / 3);
        return available - reserve * use.reserved / RESERVE_MAX - connections.get();
    }

    private Measurement measurement() {
        if (last == null) {
            measureIfExpired();
        } else if (isExpired() && measuring.compareAndSet(false, true)) {
            try {
                background.execute(this::measureIfExpired);
            } catch (OutOfMemoryError noThread) {
                measureIfExpired();
            }
        }
        return last;
    }

    private boolean isExpired() {
        return last == null || nanoTime.getAsLong() - last.expiresNanos >= 0;
    }

    private synchronized void measureIfExpired() {
        if (isExpired()) {
            measure();
        }
        measuring.set(false);
    }

    private void measure() {
        long max = limit.getAsLong();
        long startNanos = nanoTime.getAsLong();
        long before = connections.get();
        long all = open.getAsLong();
        // If connections opened or closed meanwhile, err towards a larger reserve.
        long others = all - Math.min(before, connections.get());
        long available;
        if (max == 0) {
            available = Integer.MAX_VALUE;
        } else if (all > 0) {
            available = max - Math.max(0, others);
        } else if (last != null && last.limit == max) {
            available = last.available; // Counting needs a free descriptor itself.
        } else {
            available = max - Math.min(max / 2, 2 * RESERVE_MAX); // Estimate the JVM's own open files.
        }
        long endNanos = nanoTime.getAsLong();
        long pauseNanos = Math.max(MEASURE_PAUSE_NANOS_MIN, 20 * (endNanos - startNanos));
        last = new Measurement(max, available, endNanos + pauseNanos);
    }
}
