package io.paddock.server.session;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.WriteTracking;
import io.paddock.common.wire.WireInput;
import io.paddock.common.wire.WireOutput;
import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.Hold;
import io.paddock.server.flow.WorkBudget;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.DeferredReadLookup;
import io.paddock.server.read.NodeReads;
import io.paddock.server.replica.Submission;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.Revocation;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.Applied;
import io.paddock.server.replica.stream.WakeFilter;
import io.paddock.server.session.connection.ClientGrants;
import io.paddock.server.session.connection.ClientLink;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.DisconnectCause;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.Outbox;
import io.paddock.server.session.connection.Replies;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.SaslStepResult;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.session.notify.ClientStateLimit;
import io.paddock.server.session.notify.DeferredWatchRemoval;
import io.paddock.server.session.notify.EventPolicy;
import io.paddock.server.session.notify.RestoreAudit;
import io.paddock.server.session.notify.WatchDelivery;
import io.paddock.server.session.notify.WatchRequests;
import io.paddock.server.session.pipeline.AnswerAudit;
import io.paddock.server.session.pipeline.AuditHold;
import io.paddock.server.session.pipeline.Authenticator;
import io.paddock.server.session.pipeline.DeferredReads;
import io.paddock.server.session.pipeline.EagerAclCheck;
import io.paddock.server.session.pipeline.FullDiskConnects;
import io.paddock.server.session.pipeline.FullDiskWrites;
import io.paddock.server.session.pipeline.PolicyCheck;
import io.paddock.server.session.pipeline.ReadyQueue;
import io.paddock.server.session.pipeline.RequestDecoder;
import io.paddock.server.session.pipeline.RequestOrder;
import io.paddock.server.session.pipeline.RequestThrottle;
import io.paddock.server.session.pipeline.Responder;
import io.paddock.server.session.pipeline.ResponseLimits;
import io.paddock.server.session.pipeline.ShardServices;
import io.paddock.server.session.pipeline.StreamCursor;
import io.paddock.server.session.pipeline.Submissions;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.watch.WatchTable;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The connections of one event loop during one term.
 *
 * <p>The transport delivers the frames that have arrived, which are a <em>burst</em>, and then calls {@link #endOfBurst}. The shard serves reads,
 * submits writes, and flushes its output once. A burst may leave work undone so that the loop can poll its sockets; see {@link #deadlineNanos}.
 *
 * <p>Owned by the event loop.
 */
public final class SessionShard {

    /** Nothing signals that outbound memory is free again, or that the audit log has caught up. So the loop checks at this interval. */
    private static final long RETRY_NANOS = 2_000_000;

    /** At the end of a term, the next term waits at most about this long for slow watchers. */
    static final long FINISH_MS = 200;

    private final Term term;
    private final ShardServices services;
    private final ShardClock clock;
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final Outbox outbox;
    private final MutedConnections muted;
    private final WorkBudget work = new WorkBudget();
    private final FlowControl flow;
    private final WatchTable<Connection> watches;
    private final WakeFilter wakeFilter;
    private final WatchDelivery events;
    private final ClientStateLimit clientState;
    private final WatchRequests watchRequests;
    private final StreamCursor cursor;
    private final ReadyQueue ready;
    private final AuditHold auditHold;
    private final Submissions submissions;
    private final RequestOrder order;
    private final RequestThrottle throttle;
    private final RequestDecoder decoder;
    private final PolicyCheck policy;
    private final EventPolicy eventPolicy;
    private final AnswerAudit answerAudit;
    private final RestoreAudit restoreAudit;
    private final Handshakes handshakes;
    private final Heartbeats heartbeats;
    private final Scheduler scheduler;

    /** The last burst left work undone. */
    private boolean overloaded;

    /** See {@link #stopReading}; null if no caller waits. */
    private Runnable onThrottleEmpty;

    public SessionShard(Term term, ShardServices services, ShardOptions options) {
        this.term = term;
        this.services = services;
        Tree tree = term.tree();
        LimitListener listener = services.listener();
        ResponseLimits limits = options.responses();
        NodeReads nodes = new NodeReads(
                tree,
                services.acls(),
                limits.frameBytesMax(),
                limits.multiReadBytesMax(),
                limits.multiReadLimits(),
                limits.listingCacheBytes(),
                options.keeper());
        DeferredReadLookup lookup = new DeferredReadLookup(tree, nodes, limits.multiReadBytesMax());
        clock = services.clock();
        flow = new FlowControl(options.flow(), clock::nanos, listener::held);
        muted = new MutedConnections(clock, flow);
        outbox = new Outbox(options.flow().memory().loopBufferBytes(), muted::allowsOutput);
        watches = new WatchTable<>(services.hashSeed());
        wakeFilter = new WakeFilter(watches);
        ClientGrants grants = new ClientGrants(services.policy());
        policy = new PolicyCheck(tree, term.gate(), services.passwords(), grants);
        answerAudit = new AnswerAudit(services.policy(), tree, term.gate(), services.acls());
        DeferredWatchRemoval departures = new DeferredWatchRemoval(watches);
        clientState = new ClientStateLimit(options.clientState(), watches, departures, clock, listener, this::close);
        restoreAudit = new RestoreAudit(grants, clientState);
        eventPolicy = new EventPolicy(grants, clientState, outbox);
        events = new WatchDelivery(
                watches, departures, services.acls(), eventPolicy, outbox, services.meter(), listener);
        watchRequests = new WatchRequests(
                tree,
                services.acls(),
                grants,
                eventPolicy,
                watches,
                term.start().recent(),
                work,
                clientState,
                options.spaceError());
        cursor = new StreamCursor(term.start(), term.gate(), clock, events);
        ready = new ReadyQueue(flow);
        auditHold = new AuditHold(options.auditIsBehind(), clock, flow, ready);
        submissions = new Submissions(term.replica(), flow, clock, wakeFilter, lookup, options.batchesWrites());
        FullDiskConnects connects = new FullDiskConnects();
        RequestOrder.Parts parts = new RequestOrder.Parts(
                ready,
                cursor,
                policy,
                new DeferredReads(nodes, grants, flow, work, limits, listener),
                submissions,
                new Responder(
                        tree,
                        nodes,
                        watchRequests,
                        policy,
                        answerAudit,
                        outbox,
                        work,
                        services,
                        limits,
                        term.start().results()),
                options.eagerAclCheck() ? new EagerAclCheck(tree, services.acls()) : null,
                new FullDiskWrites(options.deletesOnly(), options.logIsScarce(), connects, tree, services.acls()),
                auditHold,
                options.spaceError());
        order = new RequestOrder(parts, flow, work, listener, options.localSessions(), this::close);
        throttle = new RequestThrottle(options.throttle(), flow, outbox, listener, order::onAdmitted);
        decoder = new RequestDecoder(
                services.authenticator(), options.mode(), options.keeper(), clock, listener, this::onRequest);
        handshakes = new Handshakes(tree, options, outbox, submissions, wakeFilter, connects, services);
        heartbeats = new Heartbeats(clock, flow, ready, auditHold);
        scheduler =
                new Scheduler(term.gate(), cursor, new StreamListener(), ready, order, handshakes, work, wakeFilter);
    }

    // From the transport.

    public Connection accept(ClientLink link, List<AuthId> identities) {
        Connection connection = new Connection(link, flow.open(link), identities);
        connection.stats().established(clock.wallMs());
        connections.add(connection);
        return connection;
    }

    /** Takes one frame without its length, and only borrows the bytes. Returns the reason to close the connection at once, or null. */
    public String onFrame(Connection connection, byte[] bytes, int from, int to) {
        connection.stats().received();
        services.meter().received();
        return switch (connection.phase()) {
            case NEW -> {
                if (!policy.admits(connection) || !clientState.tryAdmit(connection)) {
                    close(connection);
                    yield null;
                }
                ready.add(connection);
                yield handshakes.onConnectRequest(connection, new WireInput(bytes, from, to));
            }
            case CONNECTING, OPENING, AUTHENTICATING -> {
                connection.requests().hold(Arrays.copyOfRange(bytes, from, to));
                // Not earlier: most clients wait for their session, and suspending costs two system calls.
                connection.credit().setSuspended(true);
                flow.onHold(Hold.HANDSHAKE);
                yield null;
            }
            case OPEN -> decode(connection, new WireInput(bytes, from, to));
            case CLOSING -> {
                discard(connection);
                yield null;
            }
            case COMMAND, DISCONNECTED -> null;
        };
    }

    private String decode(Connection connection, WireInput frame) {
        long activeBeforeMs = connection.lastActiveMs();
        boolean hadActivity = connection.hasUnreportedActivity();
        String problem = decoder.decode(connection, frame);
        reportIfLate(connection, activeBeforeMs);
        // An authentication frame does not count as activity.
        boolean isFirstSinceReport = !hadActivity && connection.hasUnreportedActivity();
        if (isFirstSinceReport && connection.lease().needsConfirmation(clock.nowMs())) {
            // The connection is muted and then closed unless a leader confirms this activity in time.
            reportNow(connection);
        }
        return problem;
    }

    /** The frame counts as activity, because the client may still get responses and then trusts its session (G6). */
    private void discard(Connection connection) {
        if (connection.sessionId() != 0) {
            long activeBeforeMs = connection.lastActiveMs();
            connection.onActive(clock.nowMs());
            reportIfLate(connection, activeBeforeMs);
        }
    }

    private void reportIfLate(Connection connection, long activeBeforeMs) {
        if (connection.lastActiveMs() - activeBeforeMs > connection.timeoutMs() / 2) {
            // The next periodic report could be too late for a client that pings as seldom as it may.
            reportNow(connection);
            services.sessions().onSilenceEnded(connection, connection.lastActiveMs() - activeBeforeMs);
        }
    }

    private void reportNow(Connection connection) {
        submissions.addUrgent(
                new Submission.Touched(List.of(connection.sessionId()), List.of(connection.lastActiveMs())));
    }

    private void onRequest(Request request) {
        policy.onRequest(request);
        restoreAudit.onRequest(request);
        order.onReceived(request);
        throttle.add(request);
        if (request.type() == OpCode.AUTH || request.type() == OpCode.SASL) {
            onAuthenticationStep(request.connection());
        }
    }

    private void onAuthenticationStep(Connection connection) {
        if (!clientState.tryKeepIdentities(connection)) {
            close(connection, DisconnectCause.MEMORY_LIMIT); // AuthFailed would end the client for good.
        } else if (connection.takeIdentityChange()) {
            services.sessions().onAuthenticated(connection);
        }
    }

    /** A SASL step has finished on another thread. Call {@link #endOfBurst} afterwards. */
    public void onSaslResult(Connection connection, SaslStepResult result) {
        if (connection.phase() == Connection.Phase.AUTHENTICATING) {
            decoder.onSaslResult(connection, result);
            decodeHeldFrames(connection);
        }
    }

    /** A custom provider has decided an auth packet on another thread. Call {@link #endOfBurst} afterwards. */
    public void onProviderResult(Connection connection, Authenticator.Verdict verdict) {
        if (connection.phase() != Connection.Phase.AUTHENTICATING) {
            return;
        }
        if (verdict.silent()) {
            close(connection, DisconnectCause.AUTHENTICATION_FAILED);
        } else {
            decoder.onProviderResult(connection, verdict);
            decodeHeldFrames(connection);
        }
    }

    private void decodeHeldFrames(Connection connection) {
        while (connection.phase() == Connection.Phase.OPEN) {
            byte[] frame = connection.requests().takeHeld();
            if (frame == null) {
                connection.credit().setSuspended(false);
                return;
            } else if (decoder.decode(connection, new WireInput(frame)) != null) {
                connection.closingFor(DisconnectCause.INVALID_REQUEST);
                outbox.closeAfterFlush(connection);
                return;
            }
        }
    }

    /** The socket accepts output again. The next burst serves the reads that waited for it. */
    public void onWritable(Connection connection) {
        connection.credit().onOutputGone();
        if (connection.credit().isBlocked()) {
            connection.credit().setBlocked(false);
            ready.add(connection);
        }
    }

    /** The client has closed its end. Call after the burst with its last frames, and before {@link #onClosed}. */
    public void onEndOfInput(Connection connection) {
        connection.closingFor(DisconnectCause.CLIENT_DISCONNECTED);
        order.onEndOfInput(connection);
    }

    /** The transport is closed. The connection's watches and unanswered requests are dropped; its session stays. */
    public void onClosed(Connection connection) {
        connection.credit().onOutputGone();
        disconnect(connection);
    }

    private void close(Connection connection, DisconnectCause cause) {
        connection.closingFor(cause);
        close(connection);
    }

    private void close(Connection connection) {
        outbox.closeAfterFlush(connection);
        disconnect(connection);
    }

    private void disconnect(Connection connection) {
        if (connections.remove(connection)) {
            connection.moveTo(Connection.Phase.DISCONNECTED);
            services.meter().disconnected();
            order.onDisconnected(connection);
            decoder.onDisconnected(connection);
            handshakes.onDisconnected(connection);
            watchRequests.onDisconnected(connection);
            restoreAudit.decide(connection);
            events.departures().onGone(connection);
            clientState.onDisconnected(connection);
            heartbeats.collect(connection);
            if (connection.sessionId() != 0) {
                services.sessions().onDisconnected(connection);
            }
        }
    }

    // From the event loop.

    /** The loop has delivered all frames that had arrived, or the replica has extended the stream. */
    public void endOfBurst() {
        flow.endOfIteration();
        amidBurst();
        work.beginBurst();
        if (clientState.enforce()) {
            flush();
        }
    }

    /** As {@link #endOfBurst}, while the loop has more sockets to read. All parts of a burst share one work budget. */
    public void amidBurst() {
        boolean wasOverloaded = overloaded;
        muted.poll(this::onUnmuted, this::close);
        auditHold.poll();
        do {
            if (throttle.queued() > 0) {
                throttle.admit(clock.nanos());
            }
            scheduler.run(wasOverloaded);
            submissions.flush();
            answerAudit.finishChecks();
            flush();
            overloaded = cursor.isBehind() || work.isBurstFull();
        } while (!overloaded && (!ready.isEmpty() || throttle.canAdmit()));
        if (overloaded && !ready.isEmpty()) {
            flow.onHold(cursor.isBehind() ? Hold.EVENT_BACKLOG : Hold.WORK_BUDGET);
        }
        if (throttle.queued() == 0) {
            reportThrottleEmpty();
        }
    }

    private void onUnmuted(Connection connection) {
        outbox.of(connection);
        connection.credit().setBlocked(false); // It is blocked again if a read must still wait.
        ready.add(connection);
    }

    private void flush() {
        events.beforeFlush();
        outbox.flush(this::disconnect);
        flow.afterFlush();
    }

    /** Returns true if the last burst left work undone. */
    public boolean isOverloaded() {
        return overloaded;
    }

    /** When to call {@link #onDeadline}, by the clock's nanoseconds; 0 if there is no need. */
    public long deadlineNanos() {
        if (overloaded || !events.departures().isEmpty()) {
            return clock.nanos() | 1;
        }
        long ofWrites = submissions.deadlineNanos();
        if (ofWrites != 0) {
            return ofWrites;
        }
        return ready.anyWaitsForMemory() || auditHold.holdsAny()
                ? (clock.nanos() + RETRY_NANOS) | 1
                : muted.deadlineNanos();
    }

    /** The deadline has passed, and the loop has polled its sockets. */
    public void onDeadline() {
        endOfBurst();
        events.departures().removePortion();
    }

    /** Reports the active sessions to the replica. Call several times per session timeout. */
    public void reportHeartbeats() {
        Submission.Touched report = heartbeats.report(connections, handshakes.resumingSessions());
        if (report != null) {
            term.replica().submit(List.of(report));
        }
        services.sessions().onHeartbeatsReported();
        List<Connection> excluded = policy.excluded(connections);
        excluded.forEach(this::close);
        List<Connection> overdue = auditHold.overdue();
        overdue.forEach(connection -> close(connection, DisconnectCause.OVERLOAD));
        boolean mayRelease = eventPolicy.hasBacklogs();
        eventPolicy.releaseAll().forEach(this::close);
        if (clientState.onTick() || !excluded.isEmpty() || !overdue.isEmpty() || mayRelease) {
            flush();
        }
    }

    /** Applies the settings that an operator can change. */
    public void tune(ShardOptions options) {
        handshakes.use(options);
        throttle.use(options.throttle());
        endOfBurst();
    }

    /** The server is stopping: it reads nothing more, and still answers what it has read. Runs the action once no request waits at the throttle. */
    public void stopReading(Runnable action) {
        flow.stop();
        connections.forEach(connection -> connection.credit().setSuspended(true));
        onThrottleEmpty = action;
        endOfBurst();
    }

    private void reportThrottleEmpty() {
        if (onThrottleEmpty != null) {
            onThrottleEmpty.run();
            onThrottleEmpty = null;
        }
    }

    /** Delivers the rest of this term's stream. After {@link #FINISH_MS} the busiest watchers are disconnected, so that the others get their responses. */
    public void finishStream() {
        long deadlineMs = clock.nowMs() + FINISH_MS;
        do {
            if (clock.nowMs() > deadlineMs) {
                events.disconnectBusiest();
            }
            endOfBurst();
        } while (cursor.isBehind());
    }

    /** Starts to close the connections for which {@code share} returns true, spread over the window. The caller polls the result. */
    public GradualClose closeGradually(BooleanSupplier share, long windowMs) {
        return new GradualClose(GradualClose.choose(connections, share), windowMs, clock, this::closeForMove);
    }

    /** A last frame tells a client that tracks its writes that it can send the unanswered ones again, whatever its next server remembers. */
    private void closeForMove(Connection connection) {
        connection.closingFor(DisconnectCause.MAINTENANCE);
        if (connection.requests().tracksWrites() && connection.requests().size() == 0) {
            WireOutput out = outbox.of(connection).buffer();
            Replies.end(out, Replies.begin(out, WriteTracking.CLOSING_XID, 0, 0));
            flush();
        }
        disconnect(connection);
    }

    /** Closes all connections. Their sessions stay. */
    public void closeAll() {
        watches.clear(); // Removing millions of watches one connection at a time would delay the next term.
        connections.forEach(connection -> connection.closingFor(DisconnectCause.NOT_SERVING));
        connections.forEach(outbox::closeAfterFlush);
        flush();
        clientState.close();
        reportThrottleEmpty();
    }

    private final class StreamListener implements StreamCursor.Listener {
        @Override
        public void onSessionOpened(SessionOpened session) {
            Connection early = handshakes.connectionOf(session.sessionId());
            if (early != null && early.id().equals(session.connection()) && session.timeoutMs() > 0) {
                early.requests().setAwaitsMarker(session.awaitsMarker());
                ready.add(early);
            }
            Connection opened = handshakes.onDecision(session, cursor.batchZxid(), cursor.batchOffersTracking());
            if (opened != null) {
                decodeHeldFrames(opened);
            }
        }

        @Override
        public boolean hasReadsBefore(Answer answer) {
            return order.hasReadsBefore(answer);
        }

        @Override
        public void onReadsBefore(Answer answer) {
            order.onReadsBefore(answer);
            wakeFilter.publish(); // The reads may have set watches outside the tree lock.
        }

        @Override
        public void onAnswer(Answer answer) {
            order.onAnswer(answer);
        }

        @Override
        public void onSessionClosed(long sessionId) {
            Connection connection = handshakes.connectionOf(sessionId);
            if (connection != null) {
                connection.onSessionEnded();
                ready.add(connection);
            }
        }

        @Override
        public void onRevocationAhead(Revocation revocation) {
            if (handshakes.connectionOf(revocation.sessionId()) != null) {
                services.listener().notKept(revocation.reason(), 1);
            }
        }

        @Override
        public void onRevoked(Revocation revocation) {
            Connection connection = handshakes.connectionOf(revocation.sessionId());
            if (connection != null) {
                boolean moved = revocation.reason() == CloseReason.SESSION_MOVED;
                connection.closingFor(moved ? DisconnectCause.SESSION_MOVED : DisconnectCause.LEADER_CHANGE);
                close(connection);
            }
        }

        @Override
        public void onPassed(Applied batch) {
            term.onPassed().accept(batch);
        }
    }

    // For the server's other parts.

    /** The only part of a shard that another thread may use. */
    public WakeFilter wakeFilter() {
        return wakeFilter;
    }

    public FlowControl flow() {
        return flow;
    }

    public ShardServices services() {
        return services;
    }

    /** The requests that wait at the throttle, including those of closed connections. */
    public int throttled() {
        return throttle.queued();
    }

    public Collection<Connection> connections() {
        return Collections.unmodifiableCollection(connections);
    }

    /** Returns the clients that the access policy only observes, by their session IDs. Requires a policy. */
    public Map<Long, Subject> auditedSessions() {
        return policy.auditedSessions(connections);
    }

    /** The number of connections that have a session. */
    public int sessionCount() {
        return handshakes.sessionCount();
    }

    /** Returns null if the session has no connection here. */
    public Connection connectionOf(long sessionId) {
        return handshakes.connectionOf(sessionId);
    }

    /** Closes a session for an operator, as its client would. */
    public void closeSession(Connection connection) {
        connection.closingFor(DisconnectCause.OPERATOR_CLOSED_SESSION);
        WriteRequest close =
                new WriteRequest(null, connection.sessionId(), 0, OpCode.CLOSE_SESSION, null, connection.identities());
        term.replica().submit(List.of(new Submission.Write(close, connection.id())));
    }

    /** Removes the watches of closed connections first, which can take long. */
    public WatchTable<Connection> watches() {
        events.departures().removeAll();
        return watches;
    }

    /** May include the watches of connections that have just closed. */
    public int watchCount() {
        return watches.watchCount();
    }
}
