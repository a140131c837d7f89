package io.paddock.server.replica.leader;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.replica.connection.SessionOwner;
import io.paddock.server.replica.context.ReplicaListener;
import io.paddock.server.replica.context.ReplicaOptions;
import io.paddock.server.replica.context.SessionScope;
import io.paddock.server.replica.context.StepTime;
import io.paddock.server.replica.sessions.LocalSessions;
import io.paddock.server.replica.sessions.SessionClock;
import io.paddock.server.replica.sessions.SessionTable;
import io.paddock.server.tree.AclRules;
import io.paddock.server.tree.Tree;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.Prepare;
import io.paddock.server.txn.PrepareOptions;
import io.paddock.server.txn.ProposedTree;
import io.paddock.server.txn.Txn;
import io.paddock.server.txn.TxnHeader;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.Leading;
import io.paddock.server.zab.peer.EnsembleEffects;
import io.paddock.server.zab.wire.Proposal;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The leader's desk: everything that changes state passes here, in one order. It decides about sessions in the same step in
 * which it gives away the number of their end, so nothing of a session is numbered behind its close (hazard H40).
 *
 * <p>Begins with a leadership and ends with it. Owned by the replica thread.
 */
public final class Sequencer {

    /** How far the time of a transaction may be ahead of the clock. It covers a leap second, and the usual skew between leaders. */
    public static final long TIME_AHEAD_MS_MAX = 2_000;

    /**
     * Sessions that are ended in one step, and the bytes of these transactions, about: some milliseconds of work. Tens of thousands may
     * be due at once, and no PING leaves during a step.
     */
    static final int PORTION_SESSIONS = 256;

    static final int PORTION_BYTES = 256 << 10;

    /** No portion goes ahead of the commit of the last one while so many transactions wait: the writes of clients would wait behind them all. */
    static final int OUTSTANDING_MAX = 16 * PORTION_SESSIONS;

    /** A write is late by at most {@code syncLimit}. Except in a mass expiry, far fewer global sessions end in that time. */
    private static final int REMOVED_MARKERS_MAX = 16_384;

    /** After recursive deletes and closing sessions have visited this many znodes, later requests wait for a commit, so that the step ends and PINGs leave. */
    private static final int VISITS_PER_PAUSE = 10_000;

    private final Leading leading;
    private final boolean alone;
    private final BooleanSupplier enforcesQuotas;

    private final EnsembleEffects effects;
    private final StepTime time;
    private final ReplicaListener listener;
    private final SessionTable sessions;
    private final ProposedTree proposed;
    private final Prepare prepare;
    private final Sweeper sweeper;
    /** Sessions that own ephemerals and that nobody has opened, as far as the tree knows. */
    private final TreeSet<Long> unknownOwners;
    /** Of the last transaction. See {@link #txnTimeMs}. */
    private long timeMs;

    private final SessionClock clock;

    /** The last zxid of a portion that may have left sessions due; else 0. The next portion waits for it. */
    private long portionEnd;

    /** The first of the present portions was. Before that this leader may be cut off, which is why it hears no session. */
    private boolean portionsAreCommitted;

    /** As {@link #portionEnd}, of deletions by the sweeper. A tick does not wait for it. */
    private long sweptEnd;

    /** Of all that was proposed here. */
    private long proposedBytes;

    /** The sessions whose expiry is proposed and not applied. */
    private final SortedSet<Long> expiring = new TreeSet<>();

    private long visitsAtPause;
    private long pausedUntilZxid;

    /** @param timeMs the time of the last transaction */
    public Sequencer(
            Tree tree,
            AclRules acls,
            PrepareOptions prepareOptions,
            ReplicaOptions options,
            Leading leading,
            boolean alone,
            EnsembleEffects effects,
            StepTime time,
            SessionClock clock,
            LocalSessions locals,
            ReplicaListener listener,
            long timeMs) {
        this.leading = leading;
        this.alone = alone;
        this.enforcesQuotas = prepareOptions.enforceQuota();
        this.effects = effects;
        this.time = time;
        this.timeMs = timeMs;
        this.clock = clock;
        // With local sessions, a late write of a closed session would pass for the write of a local session.
        int removedMarkers = options.newSessions() == SessionScope.GLOBAL ? 0 : REMOVED_MARKERS_MAX;
        this.sessions = new SessionTable(options.tickMs(), removedMarkers);
        this.proposed = new ProposedTree(tree);
        this.prepare = new Prepare(
                tree,
                proposed,
                acls,
                new LeaderSessions(sessions, locals, options),
                new EnsembleChanges(leading, listener),
                prepareOptions,
                listener);
        this.listener = listener;
        this.sweeper = new Sweeper(tree, proposed, options);
        tree.sessions().forEach((id, timeoutMs) -> sessions.add(id, timeoutMs, null, clock.nowMs()));
        leading.ages().begin(clock.nowMs());
        sessions.reportTo(leading.ages()::onActive);
        this.unknownOwners = new TreeSet<>(tree.ephemeralOwners());
        unknownOwners.removeAll(tree.sessions().keySet());
    }

    /**
     * Ends sessions that own ephemerals and are in no table: old releases leave such data. Their ephemerals go by a
     * transaction, so that every copy loses them at the same place of the history. The first proposals of a leader.
     */
    void closeUnknownOwners() {
        for (long id : List.copyOf(unknownOwners)) {
            listener.unknownOwnerClosed(id);
            write(new WriteRequest(null, id, 0, OpCode.CLOSE_SESSION, null, List.of()));
        }
        unknownOwners.clear();
    }

    public SessionTable sessions() {
        return sessions;
    }

    /** Returns the clock of the times in {@link #sessions}. */
    public SessionClock clock() {
        return clock;
    }

    SortedSet<Long> expiringSessions() {
        return new TreeSet<>(expiring);
    }

    boolean isPaused() {
        return leading.committed() < pausedUntilZxid;
    }

    public ProposedTree proposed() {
        return proposed;
    }

    /**
     * A new session. If the id is in use an error is numbered instead: two clients must not share one (hazard H33).
     *
     * @param owner the connection, or the learner, that it comes by
     */
    void openSession(long id, int timeoutMs, SessionOwner owner) {
        prepare.limitTo(leading.capacity());
        LoggedTxn txn;
        if (sessions.contains(id)) {
            txn = failure(id, 0, ErrorCode.SESSION_EXPIRED);
        } else if (!prepare.admitsSession(id)) {
            txn = failure(id, 0, ErrorCode.QUOTA_EXCEEDED);
        } else {
            sessions.add(id, timeoutMs, owner, clock.nowMs());
            txn = prepare.createSession(id, timeoutMs, leading.nextZxid(), txnTimeMs());
        }
        propose(txn);
    }

    /** Proposes the marker that fences the older connections of an open session. Returns its zxid. */
    long mark(long id) {
        LoggedTxn marker = failure(id, SessionMarker.CXID, ErrorCode.SESSION_MOVED);
        sessions.onMarker(id, marker.zxid());
        propose(marker);
        return marker.zxid();
    }

    /**
     * A write of a client.
     *
     * @param owner as for {@link #openSession}; decides only if the write has no token
     */
    void write(WriteRequest request, SessionOwner owner, long token) {
        long id = request.sessionId();
        boolean allowed = request.type() == OpCode.CLOSE_SESSION
                || (token < SessionMarker.FIRST_TOKEN
                        ? sessions.takeOrIsOwnedBy(id, owner)
                        : sessions.isCurrent(id, token));
        if (allowed) {
            write(request);
        } else {
            propose(failure(id, request.cxid(), ErrorCode.SESSION_MOVED));
        }
    }

    private void write(WriteRequest request) {
        if (!leading.accepts()) {
            return; // Clients wait for the next epoch elsewhere. What the server itself wants it will want again.
        }
        prepare.limitTo(leading.capacity());
        LoggedTxn txn = prepare.prepare(request, leading.nextZxid(), txnTimeMs());
        if (request.type() == OpCode.CLOSE_SESSION) {
            sessions.markClosing(request.sessionId());
        }
        if (proposed.visits() - visitsAtPause >= VISITS_PER_PAUSE) {
            visitsAtPause = proposed.visits();
            pausedUntilZxid = txn.zxid();
        }
        propose(txn);
    }

    private LoggedTxn failure(long sessionId, int cxid, ErrorCode code) {
        TxnHeader header = new TxnHeader(sessionId, cxid, leading.nextZxid(), txnTimeMs(), OpCode.ERROR);
        return new LoggedTxn(header, new Txn.Failure(code), null);
    }

    private void propose(LoggedTxn txn) {
        Proposal proposal = alone ? Proposal.forLogOnly(txn) : Proposal.of(txn);
        proposedBytes += proposal.bytes();
        if (!alone && enforcesQuotas.getAsBoolean() && changesQuota(txn.txn())) {
            leading.commitsNextFirst(); // Limits are those of the tree.
        }
        leading.onProposed(proposal, time.memberMs(), effects);
    }

    private static boolean changesQuota(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> isOfQuota(create.path());
            case Txn.SetData set -> isOfQuota(set.path());
            case Txn.Delete delete -> isOfQuota(delete.path());
            case Txn.Multi multi -> multi.parts().stream().anyMatch(Sequencer::changesQuota);
            case Txn.SetAcl _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Failure _ -> false;
        };
    }

    private static boolean isOfQuota(Path path) {
        return path.startsWith("/zookeeper/quota/");
    }

    void onTick() {
        clock.renewFor(leading.sessionsAgeForMs(time.memberMs()));
        if (portionEnd == 0) {
            expirePortion();
        }
        onSwept(sweeper.onTick(time.nowMs(), time.wallMs(), this::write));
    }

    /** Returns the time until a tick must expire a session, renew the clock, or look for containers and TTL znodes. */
    long idleMs() {
        boolean deletes = portionEnd != 0 || sweptEnd != 0;
        return deletes ? 0 : Math.min(clock.idleMs(sessions.firstDeadlineMs()), sweeper.idleMs(time.nowMs()));
    }

    private void onSwept(boolean leftSome) {
        sweptEnd = leftSome && leading.accepts() ? leading.nextZxid() - 1 : 0;
    }

    void afterCommits() {
        if (sweptEnd != 0 && leading.committed() >= sweptEnd && leading.accepts()) {
            onSwept(sweeper.deletePortion(time.nowMs(), time.wallMs(), this::write));
        }
        if (portionEnd != 0 && (leading.committed() >= portionEnd || mayRunAhead())) {
            portionEnd = 0;
            expirePortion();
            portionsAreCommitted = portionEnd != 0;
        }
    }

    /** A round trip for each portion would take seconds on a long line. */
    private boolean mayRunAhead() {
        return portionsAreCommitted
                && !isPaused()
                && leading.durable() >= portionEnd
                && leading.outstanding() < OUTSTANDING_MAX
                && leading.hasRoom();
    }

    private void expirePortion() {
        long bytesEnd = proposedBytes + PORTION_BYTES;
        int ended = 0;
        for (long id : dueSessions()) {
            if (!leading.accepts() || leading.isCutOff()) {
                return; // A manual clock runs even while the leader is cut off.
            }
            long zxid = leading.nextZxid();
            expiring.add(id);
            listener.sessionExpired(id, sessions.timeoutMs(id));
            write(new WriteRequest(null, id, 0, OpCode.CLOSE_SESSION, null, List.of()));
            if (++ended == PORTION_SESSIONS || proposedBytes >= bytesEnd || isPaused()) {
                portionEnd = zxid;
                return;
            }
        }
    }

    /** With a manual clock, servers use no grace periods, because reports travel in real time. */
    private List<Long> dueSessions() {
        if (leading.leadership() == null || time.isManual()) {
            return sessions.expired(clock.nowMs(), PORTION_SESSIONS);
        }
        return sessions.expiredAfterGrace(
                clock.nowMs(), PORTION_SESSIONS, link -> leading.reportAgeMs(link, time.memberMs()));
    }

    void onClosed(long sessionId) {
        sessions.remove(sessionId);
        leading.ages().onClosed(sessionId);
        expiring.remove(sessionId);
    }

    void onApplied(long zxid) {
        prepare.applied(zxid);
    }

    /**
     * The wall clock, or the time of the last transaction if that is slightly later (hazard H34). After a larger step back, the clock has probably
     * been corrected. Waiting for it would freeze {@code ctime} and {@code mtime}, and keep new TTL znodes from expiring.
     */
    private long txnTimeMs() {
        long aheadMs = timeMs - time.wallMs();
        timeMs = aheadMs > 0 && aheadMs <= TIME_AHEAD_MS_MAX ? timeMs : time.wallMs();
        return timeMs;
    }
}
