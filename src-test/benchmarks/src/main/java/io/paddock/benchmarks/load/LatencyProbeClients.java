package io.paddock.benchmarks.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;

/**
 * Clients that stay connected and measure latency while their server is under another load or a fault. They send one
 * request at a time, with a pause after each. Their default session timeout is short, so their sessions soon expire if
 * the server stops reading. Owned by one thread at a time.
 */
public final class LatencyProbeClients implements AutoCloseable {

    private static final int SESSION_TIMEOUT_MS = 4_000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long LATENCY_NANOS_MAX = 60_000_000_000L;

    private final List<LoadConnection> connections = new ArrayList<>();
    private int lost;

    public static LatencyProbeClients of(Target target, int count) throws IOException {
        return of(target, count, SESSION_TIMEOUT_MS);
    }

    public static LatencyProbeClients of(Target target, int count, int sessionTimeoutMs) throws IOException {
        LatencyProbeClients regulars = new LatencyProbeClients();
        for (int i = 0; i < count; i++) {
            regulars.connections.add(LoadConnection.open(target, sessionTimeoutMs));
        }
        return regulars;
    }

    /** Asks until that is true. Answers how long the answers took, in nanoseconds. */
    public Histogram askUntil(BooleanSupplier done, Work work) {
        Histogram latencies = new Histogram(LATENCY_NANOS_MAX, 3);
        LongConsumer onReply =
                sentNanos -> latencies.recordValue(Math.min(System.nanoTime() - sentNanos, LATENCY_NANOS_MAX));
        for (int i = 0; !done.getAsBoolean() && !connections.isEmpty(); i++) {
            LoadConnection connection = connections.get(i % connections.size());
            try {
                connection.put(work.next(0), System.nanoTime());
                connection.flush();
                while (connection.outstanding() > 0) {
                    connection.receive();
                    connection.takeReplies(onReply);
                }
            } catch (IOException gone) {
                connections.remove(connection);
                lost++;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return latencies;
    }

    /** Whose session or connection the server has ended. */
    public int lost() {
        return lost;
    }

    @Override
    public void close() throws IOException {
        for (LoadConnection connection : connections) {
            connection.close();
        }
    }
}
