package io.paddock.server.replica.sessions;

import io.paddock.common.CreateMode;
import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Create;
import io.paddock.common.protocol.Multi;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.SessionOpened;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.AppliedStream;
import io.paddock.server.space.Capacity;
import io.paddock.server.tree.Footprint;
import io.paddock.server.txn.Outcome;
import io.paddock.server.txn.SpaceRefusal;
import io.paddock.server.txn.WriteRequest;
import java.util.HashSet;
import java.util.Set;

/**
 * Sessions that only this server knows (server semantics, section 6.7). No transaction opens or closes them, so they
 * cost the other servers nothing. A client that connects to another server needs a new session. Local sessions survive
 * a change of this server's role.
 *
 * <p>Owned by the replica thread.
 */
public final class LocalSessions {

    /**
     * The maximum number of sessions that expire in one tick. Each expiry logs a message, and the replica thread cannot send PINGs to other
     * servers meanwhile.
     */
    private static final int EXPIRED_PER_TICK_MAX = 1_000;

    private final SessionTable table;
    private final SessionScope newSessions;
    private final AppliedStream stream;
    private final ReplicaListener listener;
    private final SessionClock clock;

    /** Sessions that have left the table, and whose creation as global sessions is still pending. */
    private final Set<Long> upgrading = new HashSet<>();

    public LocalSessions(ReplicaOptions options, AppliedStream stream, ReplicaListener listener, SessionClock clock) {
        this.table = new SessionTable(options.tickMs());
        this.newSessions = options.newSessions();
        this.stream = stream;
        this.listener = listener;
        this.clock = clock;
    }

    public boolean contains(long id) {
        return !table.isEmpty() && table.contains(id);
    }

    public int count() {
        return table.count();
    }

    /**
     * True if there is enough heap for another local session. Local sessions may use the heap that the tree leaves free, or a reserved
     * share when the tree is full.
     */
    public boolean admitsAnother(Capacity capacity, long treeBytes) {
        long bytes = (long) count() * Footprint.SESSION_BYTES;
        boolean fits = bytes < Math.max(capacity.sessionBytes(), capacity.treeBytes() - treeBytes);
        if (!fits) {
            listener.spaceRefused(new SpaceRefusal(SpaceRefusal.Limit.SESSIONS, 0, null, capacity.sessionBytes()));
        }
        return fits;
    }

    public void open(long id, int timeoutMs, ClientConnection connection) {
        table.add(id, timeoutMs, connection, clock.nowMs());
        stream.opened(new SessionOpened(connection, id, timeoutMs));
    }

    /** Resumes a local session. Returns false if the ID is not that of a local session. */
    public boolean tryResume(long id, int timeoutMs, ClientConnection connection) {
        boolean isLocal = table.resume(id, timeoutMs, connection, clock.nowMs());
        if (isLocal) {
            stream.opened(new SessionOpened(connection, id, timeoutMs));
        }
        return isLocal;
    }

    public boolean tryTouch(long id, long activeMs) {
        if (!contains(id)) {
            return false;
        }
        table.touch(id, clock.fromStepTime(activeMs));
        return true;
    }

    /** Closes a local session. The client gets the response after all its earlier responses. */
    public void close(WriteRequest request, long lastZxid) {
        end(request.sessionId());
        if (request.origin() != null) {
            stream.answered(
                    new Answer(request.origin(), lastZxid, new Outcome(OpCode.CLOSE_SESSION, 0, null, null, null)));
        }
    }

    private void end(long id) {
        table.remove(id);
        stream.closed(id);
    }

    public void onTick() {
        clock.renew();
        for (long id : table.expired(clock.nowMs(), EXPIRED_PER_TICK_MAX)) {
            listener.sessionExpired(id, table.timeoutMs(id));
            end(id);
        }
    }

    /** Returns for how long {@link #onTick} may be skipped. Without sessions, the clock may stop. */
    public long idleMs() {
        return table.isEmpty() ? Long.MAX_VALUE : clock.idleMs(table.firstDeadlineMs());
    }

    /** Called when this server has a leader again, so that clients can reconnect. */
    public void onServing() {
        table.awaitReturns(clock.nowMs());
    }

    /** Closes all local sessions. None of them can be resumed afterwards. */
    public void endAll() {
        table.ids().forEach(this::end);
    }

    /** True if the session must be upgraded to a global session before this request is sent. */
    public boolean mustBecomeGlobal(WriteRequest request) {
        return newSessions == SessionScope.LOCAL_UNTIL_EPHEMERAL
                && contains(request.sessionId())
                && makesEphemeral(request.body());
    }

    /** Begins the upgrade to a global session. From now on, the session is not local. */
    public void handOver(long id) {
        table.remove(id);
        upgrading.add(id);
    }

    /** Whether the session's upgrade is pending. As a leader, this server may still have to propose the session's earlier writes. */
    public boolean isUpgrading(long id) {
        return upgrading.contains(id);
    }

    /** Called when the creation of the global session has been committed or dropped. */
    public void endUpgrade(long id) {
        upgrading.remove(id);
    }

    /** Called when all pending requests to create global sessions have been dropped. */
    public void endUpgrades() {
        upgrading.clear();
    }

    /**
     * Returns the outcome to send to the client. If a local session creates an ephemeral znode, the leader reports an expired session,
     * because the session is not in its table. This method replaces that error with EPHEMERAL_ON_LOCAL_SESSION.
     */
    public Outcome toClient(WriteRequest request, Outcome outcome) {
        boolean refused = outcome.err() == ErrorCode.SESSION_EXPIRED.code()
                && contains(request.sessionId())
                && request.body() instanceof Create
                && makesEphemeral(request.body());
        return refused
                ? new Outcome(outcome.type(), ErrorCode.EPHEMERAL_ON_LOCAL_SESSION.code(), null, null, null)
                : outcome;
    }

    private static boolean makesEphemeral(ClientRequest body) {
        if (body instanceof Multi multi) {
            return multi.ops().stream().anyMatch(LocalSessions::makesEphemeral);
        }
        if (!(body instanceof Create create)
                || create.op() == OpCode.CREATE_CONTAINER
                || create.op() == OpCode.CREATE_TTL) {
            return false;
        }
        CreateMode mode = CreateMode.of(create.flags());
        return mode != null && mode.isEphemeral();
    }
}
