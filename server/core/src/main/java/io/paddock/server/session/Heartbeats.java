package io.paddock.server.session;

import io.paddock.server.flow.Credit;
import io.paddock.server.flow.FlowControl;
import io.paddock.server.replica.Submission;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.pipeline.AuditHold;
import io.paddock.server.session.pipeline.ReadyQueue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * Collects the sessions that the replica must keep alive, for a periodic report. A session is included if its client was active. It is also
 * included if backpressure or a shutdown keeps this server from reading the client's pings. Backpressure does not count if the client
 * causes it by not reading its responses. Owned by the event loop.
 */
final class Heartbeats {

    private final ShardClock clock;
    private final FlowControl flow;
    private final ReadyQueue ready;
    private final AuditHold auditHold;
    private List<Long> sessionIds = new ArrayList<>();
    private List<Long> activeMs = new ArrayList<>();

    Heartbeats(ShardClock clock, FlowControl flow, ReadyQueue ready, AuditHold auditHold) {
        this.clock = clock;
        this.flow = flow;
        this.ready = ready;
        this.auditHold = auditHold;
    }

    /** Records the connection's activity for the next report. */
    void collect(Connection connection) {
        if (connection.sessionId() != 0 && connection.takeActivity()) {
            sessionIds.add(connection.sessionId());
            activeMs.add(connection.lastActiveMs());
        }
    }

    /** Returns the sessions that were active since the previous report, or null if there are none. */
    Submission.Touched report(Collection<Connection> connections, List<Long> resumingSessions) {
        long nowMs = clock.nowMs();
        for (Connection connection : connections) {
            // The client's pings may be queued after requests that the server is not reading yet.
            if (connection.credit().checkProgress()
                    || flow.isStopped()
                    || auditHold.holds(connection)
                    || waitsForThisServer(connection)) {
                connection.presumeActive(nowMs);
            }
            collect(connection);
        }
        sessionIds.addAll(resumingSessions);
        activeMs.addAll(Collections.nCopies(resumingSessions.size(), nowMs));
        if (sessionIds.isEmpty()) {
            return null;
        }
        Submission.Touched report = new Submission.Touched(sessionIds, activeMs);
        sessionIds = new ArrayList<>();
        activeMs = new ArrayList<>();
        return report;
    }

    private boolean waitsForThisServer(Connection connection) {
        Credit credit = connection.credit();
        return (credit.isPaused() || credit.waitsForMemory())
                && (!credit.isBlocked()
                        || ((ready.waitsForMemory(connection) || connection.isMuted())
                                && connection.link().isWritable()));
    }
}
