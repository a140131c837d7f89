package io.paddock.server.session;

import io.paddock.common.AuthId;
import io.paddock.common.OpCode;
import io.paddock.common.wire.WireInput;
import io.paddock.server.replica.Answer;
import io.paddock.server.replica.Applied;
import io.paddock.server.replica.SessionOpened;
import io.paddock.server.replica.Submission;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.watch.WatchTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The connections of one event loop.
 *
 * <p>Frames of a burst are decoded as they come; {@link #endOfBurst} then follows the {@code Applied} stream (events,
 * answers to writes). If reads are due, or it is still behind, it passes the gate once, follows the stream to its end, and serves them.
 * The gate being left, it
 * submits writes and sends what there is to send. {@link RequestOrder} keeps the order within a connection.
 *
 * <p>A burst may leave work undone, events by the million or costly reads, so that the loop gets to its sockets: see {@link #callAtNanos}.
 *
 * <p>Owned by its event loop, but for {@link #isConcernedBy}.
 */
public final class SessionShard {

    /** A loop that is further behind follows the rest inside the gate, where the stream cannot grow. */
    private static final int LINKS_BEFORE_GATE = 4;

    /** Long reads come first in one of so many passages: short ones may fill all of the others. */
    private static final int LONG_READ_PASSAGES = 4;

    private static final long ROOM_LOOK_NANOS = 2_000_000;

    static final long FINISH_MS = 200;

    private final ReadGate gate;
    private final Submission.Port replica;
    private final ShardClock clock;
    private final ShardMeter meter;
    private final LimitListener limitListener;
    private final boolean gathersWrites;

    private final WatchTable<Connection> watches;
    private final Departures departures;
    private final Concerns concerns;
    final Outbox outbox = new Outbox();
    final Backlog backlog;
    final RequestThrottle throttle;
    private final Handshakes handshakes;
    private final Intake intake;
    private final Events events;
    final StreamCursor cursor;
    final Reads reads;
    private final NodeReads nodes;
    final ReadBudget budget = new ReadBudget();
    private final RequestOrder order;
    private final Gathering gathering = new Gathering();
    final Overtaking overtaking;

    private final Set<Connection> connections = new LinkedHashSet<>();
    private final Map<Long, Connection> bySession = new HashMap<>();
    final DueConnections due = new DueConnections();
    private final SignsOfLife signsOfLife;

    private ArrayList<Submission> submissions = new ArrayList<>();
    /** Something among them is no write, and does not wait. */
    private boolean urgent;

    private Consumer<Applied> onAdvanced = reached -> {};
    /** The last burst has left work undone. */
    private boolean paused;

    private int passages;

    public SessionShard(
            Tree tree,
            ReadGate gate,
            Submission.Port replica,
            AclRules acls,
            Authenticator authenticator,
            ShardOptions options,
            ShardClock clock,
            Applied start,
            long hashSeed,
            ShardMeter meter) {
        ShardLimits limits = options.limits();
        this.gate = gate;
        this.replica = replica;
        this.clock = clock;
        this.meter = meter;
        this.limitListener = limits.listener();
        this.gathersWrites = options.gathersWrites();
        this.watches = new WatchTable<>(hashSeed);
        this.departures = new Departures(watches);
        this.concerns = new Concerns(watches);
        this.signsOfLife = new SignsOfLife(clock, due);
        this.backlog = new Backlog(options);
        this.throttle = new RequestThrottle(limits.throttle(), limitListener);
        this.handshakes = new Handshakes(tree, options, outbox, clock, meter);
        this.intake = new Intake(authenticator, options, clock, backlog, this::enqueue);
        this.events = new Events(watches, departures, acls, outbox, meter, limitListener);
        this.cursor = new StreamCursor(start, gate, clock, events, new Told());
        this.nodes = new NodeReads(tree, acls, limits.multiReadBytesMax());
        this.reads = new Reads(tree, acls, authenticator, watches, start.recent(), nodes);
        this.overtaking = new Overtaking(tree, nodes, limits.multiReadBytesMax());
        this.order = new RequestOrder(
                this,
                new Answers(tree, reads, outbox, limits, clock, meter),
                limits.eagerAclCheck() ? new EagerAclCheck(tree, acls) : null,
                limitListener);
    }

    /** Takes up what an operator may change: the bounds of session timeouts, and the throttle. */
    public void tune(ShardOptions options) {
        handshakes.negotiateBy(options);
        throttle.use(options.limits().throttle());
        endOfBurst();
    }

    /** From now on that is told of each link of the stream that this shard has come to: it needs none before it. */
    public void reportCursorTo(Consumer<Applied> listener) {
        onAdvanced = listener;
    }

    /** Before its first client. */
    public void borrowFrom(SpareRoom spare) {
        backlog.borrowFrom(spare);
    }

    /**
     * Beyond what each loop has for long replies. Before its first client.
     *
     * @param overtaken bytes for replies that writes have passed
     * @param listingBytes for lists of children that are kept
     */
    public void allowLongReplies(SpareRoom overtaken, long listingBytes) {
        overtaking.borrowFrom(overtaken);
        nodes.keepListings(listingBytes);
    }

    /** Sessions that begin here may be known to this server alone. Before its first client. */
    public void expectLocalSessions() {
        overtaking.expectLocalSessions();
    }

    /** A client has connected. */
    public Connection accept(ClientLink link, List<AuthId> identities) {
        Connection connection = new Connection(this, link, identities);
        connection.stats.established(clock.wallMs());
        connections.add(connection);
        return connection;
    }

    /**
     * The client has closed its end, behind a burst. Its writes are still carried out, whatever they have waited for: the last one often ends its
     * session, and not every client waits for that answer. To be followed by {@link #disconnected}.
     */
    public void onLeaving(Connection connection) {
        if (connection.newestWaitingWrite != null) {
            throttle.cameBack(connection.outsideThrottle);
            connection.outsideThrottle = 0;
            connection.waiting.stream().filter(Pending::isWrite).forEach(this::submit);
            connection.waiting.removeIf(Pending::isWrite);
            connection.newestWaitingWrite = null;
            urgent = true;
        }
    }

    /** The client is gone: its watches, identities and unanswered requests go with it, its session stays. */
    public void disconnected(Connection connection) {
        if (connection.gone) {
            return;
        }
        connection.phase = Connection.Phase.CLOSED;
        if (connections.remove(connection)) {
            meter.disconnected();
        }
        forgetUnanswered(connection);
        departures.onGone(connection);
        if (connection.sessionId != 0) {
            if (bySession.remove(connection.sessionId, connection)) {
                concerns.onSessionLeft(connection.sessionId);
            }
            signsOfLife.onGone(connection);
        }
    }

    private void forgetUnanswered(Connection connection) {
        connection.gone = true;
        gathering.left(connection);
        due.onGone(connection);
        connection.dropped |= connection.newestWaitingWrite != null;
        backlog.forget(connection);
        // What the replica has stays inside the throttle until its answer comes.
        throttle.left(connection.waiting.size() - connection.outsideThrottle);
        connection.throttled = 0;
        connection.outsideThrottle = 0;
        overtaking.onGone(connection);
        connection.inFlight.clear();
        connection.waiting.clear();
        connection.newestWaitingWrite = null;
        connection.held.clear();
    }

    /**
     * One frame, without its length. The bytes are only borrowed.
     *
     * @return null, or why the connection is to be closed at once
     */
    public String onFrame(Connection connection, byte[] bytes, int from, int to) {
        connection.stats.received();
        meter.received();
        switch (connection.phase) {
            case NEW -> {
                String problem = handshakes.knock(connection, new WireInput(bytes, from, to));
                if (connection.phase == Connection.Phase.KNOCKING) {
                    due.add(connection);
                }
                return problem;
            }
            case KNOCKING, OPENING, LOGGING_IN -> {
                connection.held.add(Arrays.copyOfRange(bytes, from, to));
                // Not sooner: most clients wait for their session, and to stop and go on are two system calls.
                connection.link.wantFrames(false);
            }
            case OPEN -> {
                long heardBeforeMs = connection.heardMs;
                String problem = intake.take(connection, new WireInput(bytes, from, to));
                if (connection.heardMs - heardBeforeMs > connection.timeoutMs / 2) {
                    // The next report may be too late for a client that pings as seldom as it may.
                    submissions.add(new Submission.Touched(List.of(connection.sessionId), List.of(connection.heardMs)));
                    urgent = true;
                }
                return problem;
            }
            case CLOSED -> {
                // Nothing behind a last request is looked at.
            }
        }
        return null;
    }

    private void enqueue(Pending pending) {
        Connection connection = pending.connection;
        gathering.asked(connection, pending.receivedNanos);
        backlog.add(pending);
        if (throttle.isOn()) {
            connection.throttled++;
            throttle.add(pending);
        } else {
            throttle.passed();
            connection.addWaiting(pending);
        }
        if (pending.last) {
            connection.phase = Connection.Phase.CLOSED;
            connection.link.wantFrames(false);
        } else {
            backlog.stallIfOver(connection);
        }
        due.add(connection);
    }

    /** All frames that had arrived have been given. */
    public void endOfBurst() {
        amidBurst();
        budget.beginBurst();
    }

    /** The same while the loop has further sockets to see to. All such parts of a burst share its budget, or a turn of the loop would have none. */
    public void amidBurst() {
        boolean crowded = paused;
        do {
            if (throttle.isOn()) {
                admit();
            }
            workBeforeGate();
            if (!due.isEmpty() || !cursor.isAtEnd()) {
                passGate(crowded);
            }
            if (!submissions.isEmpty() && !writesWait()) {
                List<Submission> batch = submissions;
                submissions = new ArrayList<>();
                urgent = false;
                replica.submit(batch);
            }
            flush();
            paused = cursor.isBehind() || budget.isBurstFull();
        } while (!paused && (!due.isEmpty() || throttle.hasRoom()));
    }

    /** The time of {@link #callAtNanos} has come, and the loop has been to its sockets. */
    public void onDue() {
        endOfBurst();
        departures.removePortion();
    }

    /** Whether the last burst has left work undone. */
    public boolean isPaused() {
        return paused;
    }

    private boolean writesWait() {
        return gathersWrites && !urgent && gathering.waits(submissions.size(), clock.nanos());
    }

    /** When {@link #onDue} is to be called, by the clock's nanoseconds; 0 if it need not be. */
    public long callAtNanos() {
        if (paused || (urgent && !submissions.isEmpty()) || !departures.isEmpty()) {
            return clock.nanos() | 1; // Now, but not 0.
        }
        if (!submissions.isEmpty()) {
            return gathering.askAgainNanos();
        }
        return due.doesAnyWaitForRoom() ? (clock.nanos() + ROOM_LOOK_NANOS) | 1 : 0;
    }

    /** The client has taken what was sent: {@link #endOfBurst} serves what waited for that. */
    public void onWritable(Connection connection) {
        if (connection.blocked) {
            backlog.unblock(connection);
            due.add(connection);
        }
    }

    private void admit() {
        long nowNanos = clock.nanos();
        Pending next = throttle.next(nowNanos, outbox::end);
        while (next != null) {
            Connection connection = next.connection;
            if (connection.gone) {
                submissions.add(new Submission.Write(next.write, connection));
            } else {
                connection.throttled--;
                connection.addWaiting(next);
                due.add(connection);
            }
            next = throttle.next(nowNanos, outbox::end);
        }
    }

    /**
     * False if that link has nothing for a client of this shard, and may wait until the shard has to read. For the thread that has
     * made the link.
     */
    public boolean isConcernedBy(Applied link) {
        return concerns.include(link, this);
    }

    /** The replica has extended the stream. */
    public void onApplied() {
        endOfBurst();
    }

    /**
     * The connections are about to end: they are told all of the stream that is theirs, without a pause. The next term waits for this loop, so
     * after a moment the busiest watchers are cut off, and the answers of the others come at once.
     */
    public void finishStream() {
        long patientUntilMs = clock.nowMs() + FINISH_MS;
        do {
            if (clock.nowMs() > patientUntilMs) {
                events.cutOffBusiest();
            }
            endOfBurst();
        } while (cursor.isBehind());
    }

    /** What needs no tree: so a loop that has only writes, and keeps up, neither waits for the replica nor keeps it waiting. */
    private void workBeforeGate() {
        if (!cursor.isBehind()) { // Else it goes on inside the gate, which slows the stream down.
            cursor.advance(LINKS_BEFORE_GATE);
        }
        while (due.count() > 0 && !order.needsTree(due.peek()) && gate.isOpen()) {
            order.drain(due.take(), false);
        }
    }

    /** @param crowded whether the burst before has left work undone */
    private void passGate(boolean crowded) {
        budget.beginPassage();
        gate.enter();
        try {
            cursor.advance(Integer.MAX_VALUE);
            if (!gate.isOpen()) { // Asked last: the end of the term may have cut the stream short.
                due.clear();
                return;
            }
            if (++passages % LONG_READ_PASSAGES == 0) {
                serveLongReaders();
            }
            int round = due.count();
            while (round-- > 0 && !budget.isPassageFull()) {
                Connection connection = due.take();
                if (connection.phase == Connection.Phase.KNOCKING) {
                    open(connection);
                } else if ((crowded || due.doesAnyWaitForRoom()) && hasLongReadDue(connection)) {
                    due.addLongReader(connection);
                    budget.walked(reads.takeSteps());
                } else {
                    order.drain(connection, true);
                }
            }
            serveLongReaders();
        } finally {
            concerns.publish();
            gate.leave();
        }
    }

    private void serveLongReaders() {
        while (due.hasLongReaders() && !budget.isPassageFull() && !cursor.isBehind()) {
            Connection reader = due.takeLongReader();
            backlog.unblock(reader); // If it still has to wait, it is blocked again.
            order.drain(reader, true);
        }
    }

    private boolean hasLongReadDue(Connection connection) {
        Pending next = connection.due();
        return next != null && (Reads.setsManyWatches(next) || reads.mayBeLong(next));
    }

    private void open(Connection connection) {
        Submission submission = handshakes.judge(connection);
        if (submission != null) {
            submissions.add(submission);
            urgent = true;
        }
    }

    /** What the stream means for the connections here. */
    private final class Told implements StreamCursor.Listener {
        @Override
        public boolean hasReadsBefore(Answer answer) {
            Pending write = (Pending) answer.origin();
            return write.connection.shard == SessionShard.this && write.readsBefore != null;
        }

        @Override
        public void onReadsBefore(Answer answer) {
            order.answerReadsBefore((Pending) answer.origin(), answer.outcome() == null);
            concerns.publish(); // Before the next link is looked for: the replica has linked that, or will see this.
        }

        @Override
        public void onAnswer(Answer answer) {
            Pending pending = (Pending) answer.origin();
            Connection connection = pending.connection;
            if (connection.shard != SessionShard.this || pending.taken) {
                return;
            }
            throttle.left(1); // Also if its reply has to wait behind a read that its client has no room for.
            if (connection.gone) {
                limitListener.replyStale();
            } else {
                order.onAnswer(pending, answer);
                if (gathersWrites && connection.unanswered() == 0 && !connection.gone) {
                    gathering.answered(connection, clock.nanos());
                }
                due.add(connection); // What waited behind it is due.
            }
        }

        @Override
        public void onOpened(SessionOpened session) {
            Connection former = bySession.get(session.sessionId());
            if (former != null && former != session.connection() && session.timeoutMs() > 0) {
                outbox.end(former); // The session lives on another connection now.
            }
            if (!connections.contains(session.connection())) {
                return;
            }
            Connection connection = (Connection) session.connection();
            if (connection.phase != Connection.Phase.OPENING) {
                return;
            }
            if (session.refused()) {
                handshakes.refuse(connection);
                return;
            } else if (session.isElsewhere()) {
                handshakes.turnAway(connection);
                return;
            }
            handshakes.open(connection, session, cursor.lastZxid());
            if (bySession.put(session.sessionId(), connection) == null) {
                concerns.onSessionCame(session.sessionId());
            }
            backlog.read(connection);
            takeHeld(connection);
        }

        @Override
        public void onSessionClosed(long sessionId) {
            Connection connection = bySession.get(sessionId);
            if (connection != null) {
                connection.sessionEnded = true;
                due.add(connection);
            }
        }

        @Override
        public void onPassed(Applied link) {
            onAdvanced.accept(link);
        }
    }

    /** A step of a login that took longer is done. To be followed by {@link #endOfBurst}. */
    public void onLogin(Connection connection, LoginStep result) {
        if (connection.phase != Connection.Phase.LOGGING_IN) {
            return; // It is gone.
        }
        intake.answerLogin(connection, result);
        if (!connection.stalled && connection.phase == Connection.Phase.OPEN) {
            backlog.read(connection);
        }
        takeHeld(connection);
    }

    private void takeHeld(Connection connection) {
        while (connection.phase == Connection.Phase.OPEN && !connection.held.isEmpty()) {
            if (intake.take(connection, new WireInput(connection.held.remove())) != null) {
                outbox.end(connection);
                return;
            }
        }
    }

    void submit(Pending write) {
        write.connection.inFlight.add(write);
        Overtaking.onSubmitted(write);
        submissions.add(new Submission.Write(write.write, write.connection));
    }

    private void flush() {
        events.beforeFlush();
        outbox.flush(this::disconnected);
        backlog.resumeAllUnder();
    }

    /** Reports the sessions that were heard since the last call. To be called several times per session timeout. */
    public void reportTouched() {
        Submission.Touched touched = signsOfLife.report(connections);
        if (touched != null) {
            replica.submit(List.of(touched));
        }
    }

    /** Nothing new is read: what was taken is to be answered before the end. */
    public void stopReading() {
        backlog.stopReading();
        signsOfLife.onDeaf();
        connections.forEach(connection -> connection.link.wantFrames(false));
    }

    /** Ends all connections; their sessions stay. */
    public void closeAll() {
        watches.clear(); // One by one, millions would keep the next term waiting.
        outbox.endAll(connections);
        flush();
    }

    /** The connection that a session has here; null if it has none. */
    public Connection connectionOf(long sessionId) {
        return bySession.get(sessionId);
    }

    /** Ends a session as its client would. */
    public void closeSession(Connection connection) {
        WriteRequest close =
                new WriteRequest(null, connection.sessionId, 0, OpCode.CLOSE_SESSION, null, connection.identities);
        replica.submit(List.of(new Submission.Write(close, connection)));
    }

    public Collection<Connection> connections() {
        return Collections.unmodifiableCollection(connections);
    }

    /** Without those of connections that are gone, which may take its time. */
    public WatchTable<Connection> watches() {
        departures.removeAll();
        return watches;
    }

    /** At once: watches of connections that have just gone may count. */
    public int watchCount() {
        return watches.watchCount();
    }

    public int outstanding() {
        return backlog.outstanding();
    }

    /** Connections that are not read until this server has answered more. */
    public int stalled() {
        return backlog.stalled();
    }

    /** How many requests of one connection may be given in a row, although it stalls at the first. */
    public int excessOfEach() {
        return backlog.excessOfEach();
    }

    /** For what the transport counts. */
    public ShardMeter meter() {
        return meter;
    }

    /** Requests that wait at the throttle, also those of connections that are gone. */
    public int throttled() {
        return throttle.queued();
    }

    /** A limit on connections has closed one before it came here. */
    public void onConnectionRefused() {
        limitListener.connectionRefused();
    }
}
