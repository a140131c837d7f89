package io.paddock.server.session.pipeline;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.protocol.ClientRequest;
import io.paddock.common.protocol.Multi;
import io.paddock.common.protocol.RemoveRecursive;
import io.paddock.common.protocol.SetWatches;
import io.paddock.server.flow.FlowControl;
import io.paddock.server.flow.Hold;
import io.paddock.server.flow.WorkBudget;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.read.NodeReads;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.ClientWrite;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.DisconnectCause;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.Request;
import io.paddock.server.session.connection.RequestQueue;
import io.paddock.server.tree.TreeView;
import java.util.List;
import java.util.function.Consumer;

/**
 * Moves requests through their connection's {@link RequestQueue}, so that each client sees what a sequential server would send:
 *
 * <ol>
 *   <li>A read sees the earlier writes of its connection: it is served only when no write is in flight before it.
 *   <li>A read does not see later writes: a write is submitted only when each read before it is served or deferred. A {@link DeferredRead}
 *       lets the write be submitted first, but is served before the write is applied, by this loop or by the replica.
 *   <li>An event precedes every response that shows its cause: reads are served only when the {@link StreamCursor} has processed all
 *       applied transactions. The cursor delivers the events of a write before the response to that write.
 *   <li>A read that would hold the tree lock too long is served from a frozen image of the tree. That happens right after the lock is released,
 *       before the cursor moves again. So it stays in order, and its watches miss no change.
 *   <li>A read sees the writes of the session's older connections: it waits for its connection's <em>session marker</em>, the transaction
 *       that the leader commits for a reconnect. A write or a sync need not wait, because the leader orders it after that marker.
 * </ol>
 *
 * <p>Responses must be sent in order, so the connection is closed if a request cannot get its response. A request is <em>due</em> when it
 * is the oldest request of its connection, and is not a write in flight. Owned by the event loop.
 */
public final class RequestOrder {

    /**
     * The components that this class calls.
     *
     * @param eagerAcls null unless ACLs are checked before a write is submitted
     */
    public record Parts(
            ReadyQueue ready,
            StreamCursor cursor,
            PolicyCheck policy,
            DeferredReads deferredReads,
            Submissions submissions,
            Responder responder,
            EagerAclCheck eagerAcls,
            FullDiskWrites fullDisk,
            AuditHold auditHold,
            ErrorCode spaceError) {}

    /**
     * A request that may delete more znodes than this waits for its connection's earlier writes, so that one client cannot queue minutes of
     * work at the leader.
     */
    private static final int PIPELINED_DELETES_MAX = 1_000;

    private record LongRead(Request request, TreeView.Image image) {}

    private final ReadyQueue ready;
    private final StreamCursor cursor;
    private final PolicyCheck policy;
    private final DeferredReads deferredReads;
    private final Submissions submissions;
    private final Responder responder;
    private final EagerAclCheck eagerAcls;
    private final FullDiskWrites fullDisk;
    private final AuditHold auditHold;
    private final ErrorCode spaceError;
    private final FlowControl flow;
    private final WorkBudget work;
    private final LimitListener listener;
    private final boolean localSessions;
    private final Consumer<Connection> close;

    /** The pending long read. Non-null only from the time its image is captured until {@link #finishLongRead}. */
    private LongRead longRead;

    /** @param close disconnects at once, and closes the transport after the next flush */
    public RequestOrder(
            Parts parts,
            FlowControl flow,
            WorkBudget work,
            LimitListener listener,
            boolean localSessions,
            Consumer<Connection> close) {
        this.ready = parts.ready;
        this.cursor = parts.cursor;
        this.policy = parts.policy;
        this.deferredReads = parts.deferredReads;
        this.submissions = parts.submissions;
        this.responder = parts.responder;
        this.eagerAcls = parts.eagerAcls;
        this.fullDisk = parts.fullDisk;
        this.auditHold = parts.auditHold;
        this.spaceError = parts.spaceError;
        this.flow = flow;
        this.work = work;
        this.listener = listener;
        this.localSessions = localSessions;
        this.close = close;
    }

    // Events from the client.

    public void onReceived(Request request) {
        Connection connection = request.connection();
        submissions.onRequest(request);
        connection.requests().receive(request);
        if (request.isLast()) {
            if (request.type() == OpCode.CLOSE_SESSION && !PolicyCheck.isUncheckedClose(request)) {
                connection.closingFor(DisconnectCause.SESSION_CLOSED);
            }
            connection.moveTo(Connection.Phase.CLOSING);
            connection.credit().setSuspended(true);
        }
    }

    /**
     * Called when the request has passed the throttle. If its connection has closed meanwhile, the request is a write that still takes
     * effect.
     */
    public void onAdmitted(Request request) {
        Connection connection = request.connection();
        if (connection.isDisconnected()
                && (isLargeDelete(request) || isForbiddenClose(request) || auditHold.appliesTo(request))) {
            connection.requests().markBroken();
        } else if (connection.isDisconnected()) {
            connection.credit().addRequestBytes(request.heapBytes());
            submissions.addWrite(request, List.of());
        } else {
            connection.requests().admit(request);
            ready.add(connection);
        }
    }

    /** Called when the client has closed its end. Its waiting writes are still submitted, because the last one often closes the session. */
    public void onEndOfInput(Connection connection) {
        RequestQueue queue = connection.requests();
        while (queue.hasWaitingWrite()) {
            Request next = queue.firstWaiting();
            if ((queue.firstInFlight() != null && isLargeDelete(next)) || auditHold.appliesTo(next)) {
                return; // The write is dropped with the connection, and so are the writes after it.
            } else if (isForbiddenClose(next)) {
                return; // The session expires instead.
            } else if (next.isWrite() && fullDisk.excludes(next)) {
                queue.refuseFirstWaiting(spaceError);
                listener.writeRefusedForDisk();
            } else if (next.isWrite()) {
                submissions.addWrite(next, queue.submitFirstWaiting());
                submissions.markUrgent();
            } else {
                queue.dropFirstWaiting();
            }
        }
    }

    private boolean isForbiddenClose(Request request) {
        return PolicyCheck.isUncheckedClose(request) && !policy.mayCloseAfterDisconnect(request);
    }

    public void onDisconnected(Connection connection) {
        submissions.onDisconnected(connection);
        ready.onDisconnected(connection);
        auditHold.onDisconnected(connection);
        connection.requests().clear(deferredReads::release);
    }

    // Serving reads and submitting writes.

    /** Returns false if {@link #advance} can do this connection's work without the tree lock. */
    public boolean needsTree(Connection connection) {
        Request due = connection.requests().due();
        if (due != null) {
            return eagerAcls != null
                    || !due.isWrite()
                    || fullDisk.restricts(due)
                    || PolicyCheck.isUncheckedClose(due)
                    || responder.mayResumeWatches(due);
        }
        Request first = connection.requests().firstWaiting();
        return first != null
                && (first.isWrite() ? PolicyCheck.isUncheckedClose(first) : deferredReads.isCandidate(first));
    }

    /** Returns true if the connection's next request is expensive to serve. Requires the tree lock. */
    public boolean hasLargeReadDue(Connection connection) {
        Request due = connection.requests().due();
        return due != null
                && ((due.body() instanceof SetWatches && due.frameBytes() > NodeReads.LARGE_BYTES)
                        || responder.mayBeLarge(due));
    }

    /**
     * Serves the reads that are due and submits the writes that are ready. If work remains that can be done later, the connection is queued
     * again.
     */
    public void advance(Connection connection, boolean holdsLock) {
        RequestQueue queue = connection.requests();
        boolean progress;
        do {
            progress = tryNext(queue, holdsLock);
        } while (progress);
        if (connection.hasSessionEnded()) {
            close.accept(connection);
        } else {
            connection.credit().resumeIfWithinLimit();
        }
    }

    private boolean tryNext(RequestQueue queue, boolean holdsLock) {
        Request due = queue.due();
        if (due != null && queue.awaitsMarker() && !mayPrecedeMarker(due)) {
            return false;
        }
        if (due != null && due.isWrite() && eagerAcls != null) {
            // Check only if no write is in flight, because the tree does not reflect such writes yet.
            ErrorCode refusal = eagerAcls.refusal(due.body(), due.identities());
            if (refusal != null) {
                queue.refuseFirstWaiting(refusal);
            }
        }
        if (due != null && !due.isWrite()) {
            return tryServe(due);
        } else if (due != null && holdsLock && !cursor.isBehind() && responder.mayResumeWatches(due)) {
            responder.resumeWatches(due);
        }
        Request next = queue.firstWaiting();
        if (next == null) {
            return false;
        } else if (PolicyCheck.isUncheckedClose(next)) {
            return tryCheckClose(next, holdsLock);
        } else if (next.isWrite() && lacksDiskSpace(next, due != null && holdsLock)) {
            return tryRefuse(next.connection(), due != null, holdsLock);
        } else if (auditHold.appliesTo(next)) {
            auditHold.hold(next.connection());
            return false;
        } else if (next.isWrite() && maySubmit(next, queue)) {
            submissions.addWrite(next, queue.submitFirstWaiting());
            return true;
        } else if (!next.isWrite() && deferredReads.isCandidate(next)) {
            if (!holdsLock || work.isLockHoldFull()) {
                ready.add(next.connection());
                return false;
            } else if (deferredReads.tryDefer(next)) {
                return true;
            }
        }
        if (queue.hasWaitingWrite()) {
            flow.onHold(Hold.EARLIER_REQUEST);
        }
        return false;
    }

    /**
     * Returns true if the request need not wait for the session marker. The response to an authentication step reveals nothing about the
     * tree.
     */
    private boolean mayPrecedeMarker(Request due) {
        return due.type() == OpCode.AUTH || due.type() == OpCode.SASL || !needsTree(due.connection());
    }

    private boolean tryCheckClose(Request request, boolean holdsLock) {
        Connection connection = request.connection();
        if (!holdsLock) {
            ready.add(connection);
        } else if (policy.mayClose(request)) {
            connection.closingFor(DisconnectCause.SESSION_CLOSED);
        } else {
            connection.requests().refuseFirstWaiting(ErrorCode.NO_AUTH);
            request.decide(ErrorCode.NO_AUTH, Request.ZXID_OF_TREE, true);
        }
        return holdsLock;
    }

    private boolean lacksDiskSpace(Request write, boolean mayReadTree) {
        return fullDisk.restricts(write) && !(mayReadTree && fullDisk.wouldDelete(write));
    }

    /**
     * Refuses the write locally, once all earlier writes are finished. The leader would log an error transaction, so a client that retries
     * could fill the rest of the disk.
     */
    private boolean tryRefuse(Connection connection, boolean isDue, boolean holdsLock) {
        if (isDue && holdsLock) {
            connection.requests().refuseFirstWaiting(spaceError);
            listener.writeRefusedForDisk();
        } else if (isDue) {
            ready.add(connection);
        }
        return isDue && holdsLock;
    }

    /**
     * Returns false if the write must wait for the requests in flight. This applies to large deletes and to closeSession. Closing a local
     * session creates no transaction. So the replica would not serve the deferred reads that precede the close, and the response to the close
     * would overtake the writes in flight.
     */
    private boolean maySubmit(Request write, RequestQueue queue) {
        if (queue.firstInFlight() != null && isLargeDelete(write)) {
            return false;
        }
        return write.type() != OpCode.CLOSE_SESSION
                || (localSessions ? queue.firstInFlight() == null : queue.deferredBytes() == 0);
    }

    private static boolean isLargeDelete(Request write) {
        return deletesAtMost(write.body()) > PIPELINED_DELETES_MAX;
    }

    /** The sum of the limits of the request's recursive deletes. */
    private static long deletesAtMost(ClientRequest write) {
        if (write instanceof Multi multi && multi.usesKeeperExtension()) {
            return multi.ops().stream().mapToLong(RequestOrder::deletesAtMost).sum();
        }
        return write instanceof RemoveRecursive remove ? Integer.toUnsignedLong(remove.limit()) : 0;
    }

    private boolean tryServe(Request read) {
        Connection connection = read.connection();
        if (!connection.link().isWritable()) {
            if (!connection.credit().isBlocked()) {
                flow.onHold(Hold.SLOW_CLIENT);
            }
            connection.credit().setBlocked(true);
            return false;
        } else if (connection.isMuted()) {
            connection.credit().setBlocked(true);
            return false;
        } else if (work.isLockHoldFull() || (cursor.isBehind() && !tryDecidePing(read))) {
            ready.add(connection);
            return false;
        } else if (!flow.allowsLargeResponse() && responder.mayBeLarge(read)) {
            waitForMemory(connection);
            return false;
        }
        Responder.Result result = responder.read(read, flow);
        if (result == Responder.Result.LONG) {
            longRead = new LongRead(read, responder.capture(read));
            return false;
        } else if (result == Responder.Result.NO_MEMORY) {
            waitForMemory(connection);
            return false;
        } else if (result == Responder.Result.WATCHES_REFUSED) {
            connection.closingFor(DisconnectCause.MEMORY_LIMIT);
            close.accept(connection);
            return false;
        }
        RequestQueue queue = connection.requests();
        removeRead(queue);
        if (queue.firstInFlight() != null) {
            queue.raiseSyncs(cursor.deliveredZxid());
            respondToWrites(connection);
        }
        return true;
    }

    /**
     * Responds to the pending long read, if there is one, and returns true if it has done so. Call without the lock, before the cursor
     * moves.
     */
    public boolean finishLongRead() {
        if (longRead == null) {
            return false;
        }
        Request read = longRead.request;
        Connection connection = read.connection();
        try (TreeView.Image image = longRead.image) {
            longRead = null;
            if (connection.isDisconnected()) {
                return false;
            } else if (responder.read(read, image, flow) == Responder.Result.NO_MEMORY) {
                waitForMemory(connection);
                return false;
            }
        }
        removeRead(connection.requests());
        ready.add(connection);
        return true;
    }

    private void waitForMemory(Connection connection) {
        ready.waitForMemory(connection);
        connection.credit().setBlocked(true);
    }

    /**
     * Lets a ping get its response while the cursor still has events to deliver, because a ping reveals nothing about the tree. The
     * response carries the zxid up to which events were delivered, because a client may assume that it has all events up to a ping's zxid.
     */
    private boolean tryDecidePing(Request read) {
        boolean isPing = read.type() == OpCode.PING && read.decision() == null;
        if (isPing) {
            read.decide(ErrorCode.OK, cursor.deliveredZxid(), false);
        }
        return isPing;
    }

    private void removeRead(RequestQueue queue) {
        DeferredRead deferred = queue.removeOldest().deferred();
        if (deferred != null) {
            deferredReads.release(deferred);
        }
    }

    // Results from the replica.

    public boolean hasReadsBefore(Answer answer) {
        ClientWrite origin = submissions.originOf(answer);
        return origin != null && !origin.readsBefore().isEmpty();
    }

    /** Responds to the deferred reads that the write of this {@link Answer} has overtaken. Afterwards {@link #hasReadsBefore} is false for it. */
    public void onReadsBefore(Answer answer) {
        ClientWrite origin = submissions.originOf(answer);
        Connection connection = requestOf(origin).connection();
        for (DeferredRead.Result found : answer.readsBefore()) {
            origin.lookup().release(found);
            if (!found.read().isClaimed() && !connection.isDisconnected()) {
                respondToDeferred(connection, found);
            }
        }
        List<DeferredRead> overtaken = origin.readsBefore();
        if (!overtaken.get(overtaken.size() - 1).isClaimed() && !connection.isDisconnected()) {
            if (answer.outcome() != null) {
                listener.overtakenReadRefused();
            }
            if (answer.outcome() != null && connection.requests().isClickHouse()) {
                failMissedReads(requestOf(origin), overtaken, answer.zxid());
            } else {
                close.accept(connection); // The read can no longer be served in order.
            }
        }
        // The answer is part of an applied batch, which stays in memory until every event loop has processed it.
        // No memory limit accounts for these reads any more, so release them now.
        overtaken.clear();
        if (!answer.readsBefore().isEmpty()) {
            answer.readsBefore().clear();
        }
    }

    /**
     * Fails the deferred reads that were not served before the write was applied, with ConnectionLoss. This is done for ClickHouse only.
     * ClickHouse loses its session when its connection closes, but retries after ConnectionLoss. Other clients need a real disconnect,
     * because Curator waits for a reconnect after this error.
     */
    private void failMissedReads(Request write, List<DeferredRead> overtaken, long zxid) {
        long zxidBefore = write.type() == OpCode.SYNC ? zxid : zxid - 1;
        for (DeferredRead read : overtaken) {
            if (!read.isClaimed() && !write.connection().isDisconnected()) {
                respondToDeferred(write.connection(), read.missed(zxidBefore, ErrorCode.CONNECTION_LOSS));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // A deferred read is compared by identity.
    private void respondToDeferred(Connection connection, DeferredRead.Result found) {
        RequestQueue queue = connection.requests();
        completeSyncs(connection, found.zxid());
        Request read = queue.firstInFlight();
        if (read == null || read.deferred() != found.read()) {
            close.accept(connection); // An earlier write has no response.
            return;
        }
        removeRead(queue);
        responder.deferredRead(read, found);
        completeSyncs(connection, found.zxid());
    }

    @SuppressWarnings("ReferenceEquality") // A request is compared by identity.
    public void onAnswer(Answer answer) {
        ClientWrite origin = submissions.originOf(answer);
        if (origin == null) {
            return;
        }
        flow.onWriteReturned();
        Request write = requestOf(origin);
        Connection connection = write.connection();
        if (write.answer() != null) {
            return; // This is a sync that was already completed by the commit of a later write.
        } else if (connection.isDisconnected()) {
            connection.credit().addRequestBytes(-write.heapBytes());
            write.releaseBody();
            listener.replyStale();
            return;
        }
        // Closing a local session commits nothing.
        boolean committed =
                answer.outcome() != null && write.type() != OpCode.SYNC && write.type() != OpCode.CLOSE_SESSION;
        if (committed && connection.requests().firstInFlight() != write) {
            completeSyncs(connection, answer.zxid());
        }
        if (committed) {
            fullDisk.onCommitted(write, answer.outcome());
        }
        write.setAnswer(answer);
        respondToWrites(connection);
        submissions.onWriteAnswered(connection);
        ready.add(connection);
    }

    private static Request requestOf(ClientWrite origin) {
        return (Request) origin.request();
    }

    private void completeSyncs(Connection connection, long zxid) {
        connection.requests().completeSyncs(zxid);
        respondToWrites(connection);
    }

    /** Responds to the oldest writes, up to the first write that has no result yet. */
    private void respondToWrites(Connection connection) {
        RequestQueue queue = connection.requests();
        while (queue.firstInFlight() != null && queue.firstInFlight().answer() != null) {
            Request write = queue.removeOldest();
            if (write.answer().outcome() == null) {
                connection.closingFor(DisconnectCause.SESSION_MOVED);
                close.accept(connection); // The session has moved.
                return;
            }
            responder.write(write);
            write.releaseBody();
        }
    }
}
