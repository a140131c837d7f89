package io.paddock.server.session;

import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.Hold;
import io.paddock.server.replica.connection.ResponseLease;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.DisconnectCause;
import io.paddock.server.session.connection.ShardClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tracks the <em>muted</em> connections, whose {@link ResponseLease} has expired. A lease expires when no leader has confirmed the session
 * recently, so the server may be partitioned from the quorum.
 *
 * <p>A muted connection stays open and its writes are still submitted, but its output waits until a leader confirms the session again. The
 * replica does not signal that confirmation, so the event loop polls for it.
 *
 * <p>Owned by the event loop.
 */
final class MutedConnections {

    private static final long POLL_NANOS = 10_000_000;

    /**
     * Limits the withheld output of all muted connections, as a multiple of the loop's buffer size. Reads wait while a connection is muted,
     * but watch events still accumulate.
     */
    private static final int LOOP_BUFFERS_MAX = 4;

    private final ShardClock clock;
    private final FlowControl flow;
    private List<Connection> muted = new ArrayList<>();
    private long nextPollNanos;

    MutedConnections(ShardClock clock, FlowControl flow) {
        this.clock = clock;
        this.flow = flow;
    }

    /** Returns false, and mutes the connection, if its output must wait. The refusal of a connect request never waits. */
    boolean allowsOutput(Connection connection) {
        if (connection.sessionId() == 0 || connection.lease().allowsOutput(clock.nowMs())) {
            return true;
        }
        if (!connection.isMuted()) {
            connection.setMuted(true);
            if (muted.isEmpty()) {
                nextPollNanos = clock.nanos() + POLL_NANOS;
            }
            muted.add(connection);
            flow.onHold(Hold.UNCONFIRMED_SESSION);
        }
        return false;
    }

    /** Returns when to call {@link #poll}, or 0 if no connection is muted. */
    long deadlineNanos() {
        return muted.isEmpty() ? 0 : nextPollNanos | 1;
    }

    /**
     * Unmutes the connections whose lease was extended. If the remaining connections have too much unsent output in total, closes those
     * that have at least the average amount.
     */
    void poll(Consumer<Connection> onUnmuted, Consumer<Connection> close) {
        if (muted.isEmpty() || clock.nanos() - nextPollNanos < 0) {
            return;
        }
        nextPollNanos = clock.nanos() + POLL_NANOS;
        long nowMs = clock.nowMs();
        muted.removeIf(Connection::isDisconnected);
        List<Connection> polled = muted;
        muted = new ArrayList<>();
        long bytes = 0;
        for (Connection connection : polled) {
            if (connection.lease().allowsOutput(nowMs)) {
                connection.setMuted(false);
                onUnmuted.accept(connection);
            } else {
                muted.add(connection);
                bytes += connection.unsentBytes();
            }
        }
        if (bytes > (long) LOOP_BUFFERS_MAX * flow.memory().loopBufferBytes()) {
            long average = bytes / muted.size();
            for (Connection connection : muted) {
                if (connection.unsentBytes() >= average) {
                    connection.closingFor(DisconnectCause.MEMORY_LIMIT);
                    close.accept(connection);
                }
            }
        }
    }
}
