package io.paddock.server.session.pipeline;

import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.Hold;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.ShardClock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Holds the clients' new writes while the audit log is behind, so that the server need not drop their audit lines. A sync and the close of
 * a session are never held. A connection with a held write counts as blocked, so its requests do not limit the reads of other
 * connections. Owned by the event loop.
 */
public final class AuditHold {

    /** How long held writes may keep memory that other connections need. A slow client gets the same time. */
    private static final long MEMORY_WAIT_MS = 5_000;

    private final BooleanSupplier auditIsBehind;
    private final ShardClock clock;
    private final FlowControl flow;
    private final ReadyQueue ready;

    /** The connections whose next write is held, oldest first, each with the time at which its wait began. */
    private final Map<Connection, Long> heldSinceMs = new LinkedHashMap<>();

    private boolean active;

    public AuditHold(BooleanSupplier auditIsBehind, ShardClock clock, FlowControl flow, ReadyQueue ready) {
        this.auditIsBehind = auditIsBehind;
        this.clock = clock;
        this.flow = flow;
        this.ready = ready;
    }

    /** Begins or ends the hold. Call before each burst, without the tree lock. */
    public void poll() {
        active = auditIsBehind.getAsBoolean();
        if (!active && holdsAny()) {
            for (Connection connection : heldSinceMs.keySet()) {
                connection.credit().setBlocked(false); // It is blocked again if a read must still wait.
                ready.add(connection);
            }
            heldSinceMs.clear();
        }
    }

    /** Returns true if the request must not be submitted now. */
    boolean appliesTo(Request request) {
        return active && request.isWrite() && request.type().auditName() != null;
    }

    void hold(Connection connection) {
        if (heldSinceMs.putIfAbsent(connection, clock.nowMs()) == null) {
            flow.onHold(Hold.AUDIT_LOG);
        }
        connection.credit().setBlocked(true);
    }

    public boolean holds(Connection connection) {
        return holdsAny() && heldSinceMs.containsKey(connection);
    }

    public boolean holdsAny() {
        return !heldSinceMs.isEmpty();
    }

    /**
     * Returns the connections that the caller must close. The server keeps the session of a held connection alive, because it may not be
     * reading that client's pings. After a session timeout without responses, a live client has reconnected, and the session of a dead
     * client must be able to expire.
     */
    public List<Connection> overdue() {
        long nowMs = clock.nowMs();
        return heldSinceMs.entrySet().stream()
                .filter(held -> isOverdue(held.getKey(), nowMs - held.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isOverdue(Connection connection, long waitedMs) {
        return waitedMs >= connection.timeoutMs()
                || (waitedMs >= MEMORY_WAIT_MS && connection.credit().delaysOthers());
    }

    void onDisconnected(Connection connection) {
        heldSinceMs.remove(connection);
    }
}
