package io.paddock.server.session;

import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.ShardClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Closes some connections of one {@link SessionShard} (the connections of one event loop), so that their clients move to other servers with
 * as few failed requests as possible. The sessions remain open.
 *
 * <p>The closes are spread over a time window, so that the other servers do not get all reconnects at once. Once a connection is due to be
 * closed:
 *
 * <ol>
 *   <li>It closes as soon as it has nothing in flight and has sent nothing since the previous {@link #poll}.
 *   <li>After {@link #IDLE_WAIT_MS} the shard discards the connection's further requests. The connection closes when all earlier requests
 *       have their responses.
 *   <li>After {@link #RESPONSE_WAIT_MS} it closes in any case.
 * </ol>
 *
 * <p>Several instances may run on one shard, even for the same connections. Owned by the event loop.
 */
public final class GradualClose {

    /** The time between two calls of {@link #poll}. */
    public static final long POLL_MS = 2;

    static final long IDLE_WAIT_MS = 50;
    static final long RESPONSE_WAIT_MS = 1_000;

    /** How long the last clients get to read their responses and close their end. */
    static final long CLIENT_CLOSE_WAIT_MS = 200;

    private static final long NANOS_PER_MS = 1_000_000;

    private static final class DueConnection {
        private final Connection connection;
        private final long sinceMs;
        private long activeMs = Long.MIN_VALUE;

        private DueConnection(Connection connection, long sinceMs) {
            this.connection = connection;
            this.sinceMs = sinceMs;
        }
    }

    private final List<Connection> chosen;
    private final long windowMs;
    private final ShardClock clock;
    private final long startNanos;
    private final Consumer<Connection> disconnect;
    private final List<DueConnection> due = new ArrayList<>();

    /** The index in {@link #chosen} of the next connection that becomes due. */
    private int next;

    private int closed;
    private long lastClosedMs;

    /** The number of closed connections whose clients have not closed their end yet. */
    private int halfClosed;

    GradualClose(List<Connection> chosen, long windowMs, ShardClock clock, Consumer<Connection> disconnect) {
        this.chosen = chosen;
        this.windowMs = windowMs;
        this.clock = clock;
        this.startNanos = clock.nanos();
        this.disconnect = disconnect;
    }

    /** Selects from the connections that have or are requesting a session, from the oldest to the newest. */
    static List<Connection> choose(Iterable<Connection> connections, BooleanSupplier selector) {
        List<Connection> chosen = new ArrayList<>();
        for (Connection connection : connections) {
            if (connection.phase() != Connection.Phase.NEW
                    && connection.phase() != Connection.Phase.COMMAND
                    && selector.getAsBoolean()) {
                chosen.add(connection);
            }
        }
        return chosen;
    }

    /**
     * Closes the connections that are ready. Call only while the shard is not in the middle of processing received frames. Returns true
     * when nothing is left to do.
     */
    public boolean poll() {
        long nowMs = (clock.nanos() - startNanos) / NANOS_PER_MS;
        while (next < chosen.size() && windowMs * next / chosen.size() <= nowMs) {
            due.add(new DueConnection(chosen.get(next++), nowMs));
        }
        due.removeIf(each -> each.connection.isDisconnected() || tryClose(each, nowMs));
        return next == chosen.size()
                && due.isEmpty()
                && (halfClosed == 0 || nowMs - lastClosedMs >= CLIENT_CLOSE_WAIT_MS);
    }

    private boolean tryClose(DueConnection entry, long nowMs) {
        Connection connection = entry.connection;
        long waitedMs = nowMs - entry.sinceMs;
        boolean idle = entry.activeMs == connection.lastActiveMs();
        entry.activeMs = connection.lastActiveMs();
        if (connection.phase() == Connection.Phase.OPEN && waitedMs >= IDLE_WAIT_MS) {
            connection.moveTo(Connection.Phase.CLOSING);
        }
        boolean sendsNoMore =
                connection.phase() == Connection.Phase.CLOSING || (connection.phase() == Connection.Phase.OPEN && idle);
        boolean ready = sendsNoMore && connection.requests().size() == 0;
        if (!ready && waitedMs < RESPONSE_WAIT_MS) {
            return false;
        }
        closed++;
        halfClosed++;
        lastClosedMs = nowMs;
        disconnect.accept(connection);
        connection.link().closeOutput(() -> halfClosed--);
        return true;
    }

    /** Returns the number of connections closed so far, excluding those that closed for another reason. */
    public int closed() {
        return closed;
    }
}
