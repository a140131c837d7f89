package io.paddock.server.replica.requests;

import io.paddock.common.OpCode;
import io.paddock.server.replica.connection.Attachment;
import io.paddock.server.replica.connection.ClientConnection;
import io.paddock.server.replica.connection.CloseReason;
import io.paddock.server.replica.connection.Resumption;
import io.paddock.server.replica.connection.SessionMarker;
import io.paddock.server.replica.sessions.LocalSessions;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.replica.stream.AppliedStream;
import io.paddock.server.txn.LoggedTxn;
import io.paddock.server.txn.WriteRequest;
import io.paddock.server.zab.wire.ForwardedRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The requests of this server's clients, from their submission to their response, in every role and between two roles.
 *
 * <p>A leader proposes the writes of one server in the order in which they were sent. So only the oldest pending write can match a
 * committed transaction. The same is true after a leader change, because the new leader's history contains a prefix of the sent writes.
 * Only the creation of a new client's session may overtake writes.
 *
 * <p>While the role takes no writes, they wait in a {@link FairQueue}. They have not left this server yet, so their order may still change.
 *
 * <p>Between two leaders, the server can keep its client connections open. During this <em>hold</em>, new requests are queued. Afterwards,
 * the queued requests and the uncommitted writes are sent to the new leader.
 *
 * <p>Owned by the replica thread.
 */
public final class PendingRequests {

    /** The origin of a sync that waits until the leader has committed all writes that it has received. See {@link #sendBarrier}. */
    private record Barrier() implements WriteRequest.Origin {}

    private final Attachments attachments;
    private final LocalSessions locals;
    private final AppliedStream stream;

    /** The writes that were sent to a leader, oldest first. */
    private final ArrayDeque<PendingRequest> writes = new ArrayDeque<>();
    /** The new sessions that were sent to a leader, by ID. */
    private final Map<Long, PendingRequest> newSessions = new LinkedHashMap<>();
    /** The syncs that were sent to a leader. */
    private final Set<PendingRequest> syncs = new LinkedHashSet<>();
    /** The requests that were submitted during a hold, while the server keeps its connections open without a leader. */
    private final List<PendingRequest> unsent = new ArrayList<>();

    private final FairQueue waiting = new FairQueue();

    /** Null during a hold. */
    private Serving serving = Serving.NOBODY;

    private long submitted;
    private boolean barrierPassed;

    public PendingRequests(Attachments attachments, LocalSessions locals, AppliedStream stream) {
        this.locals = locals;
        this.attachments = attachments;
        this.stream = stream;
    }

    // From clients.

    public void createSession(Attachment attachment) {
        attachments.makeGlobal(attachment);
        submit(PendingRequest.newSession(submitted++, attachment));
    }

    public void write(WriteRequest request, ClientConnection connection) {
        Attachment attachment = attachments.of(request.sessionId());
        // Without an attachment, the session has ended here, or a hold has dropped the connection's earlier writes.
        boolean stale = attachment == null || !attachment.belongsTo(connection);
        PendingRequest write = new PendingRequest(submitted++, request, connection, stale ? null : attachment);
        if (stale && request.type() != OpCode.CLOSE_SESSION) {
            drop(write);
        } else {
            submit(write);
        }
    }

    public void sync(WriteRequest request) {
        submit(new PendingRequest(submitted++, request, null, attachments.of(request.sessionId())));
    }

    @SuppressWarnings("ReferenceEquality") // It must be the same object.
    private void submit(PendingRequest request) {
        if (serving == null) {
            unsent.add(request);
        } else if (mustWait(request)) {
            waiting.add(request);
        } else if (serving != Serving.NOBODY) {
            send(request);
        }
    }

    private boolean mustWait(PendingRequest request) {
        if (request.isSync() || request.isNewSession()) {
            return waiting.hasRequestOf(request.request().sessionId());
        }
        return !waiting.isEmpty() || !serving.takesWrites();
    }

    /** Sends as many of the waiting requests as the role takes. */
    public void sendWaiting() {
        while (!waiting.isEmpty() && serving.takesWrites()) {
            PendingRequest request = waiting.remove();
            // A reconnect does not wait here, so the writes of the older connection must not follow it (G5).
            if (request.isAttached() || request.isSync() || request.request().type() == OpCode.CLOSE_SESSION) {
                send(request);
            } else {
                drop(request);
            }
        }
    }

    private void send(PendingRequest request) {
        // Upgrade a local session only when its request is really sent. If the request is dropped during a hold,
        // the session must still be local.
        if (request.isAttached() && locals.mustBecomeGlobal(request.request())) {
            locals.handOver(request.request().sessionId());
            attachments.makeGlobal(request.attachment());
            send(PendingRequest.creation(request.number(), request.attachment()));
        }
        if (request.isNewSession()) {
            newSessions.put(request.request().sessionId(), request);
        } else {
            (request.isSync() ? syncs : writes).add(request);
        }
        request.sendTo(serving);
    }

    /** Drops the request. The client gets no response, and the event loop closes the connection. */
    private void drop(PendingRequest request) {
        if (request.createsSession()) {
            locals.endUpgrade(request.request().sessionId());
            attachments.turnAway(request.attachment());
        } else if (request.request().origin() != null) {
            stream.answered(new Answer(request.request().origin(), 0, null));
        }
    }

    // From the leader.

    /** Removes and returns the write that became this committed transaction, or returns null. */
    public PendingRequest take(LoggedTxn txn) {
        PendingRequest newSession =
                newSessions.isEmpty() ? null : newSessions.get(txn.header().sessionId());
        if (newSession != null && newSession.isResultOf(txn)) {
            return newSessions.remove(txn.header().sessionId());
        } else if (!writes.isEmpty() && writes.peek().isResultOf(txn)) {
            PendingRequest taken = writes.remove();
            if (taken.createsSession()) {
                locals.endUpgrade(taken.request().sessionId());
            }
            return taken;
        } else if (serving == null && txn.header().cxid() != 0 && !SessionMarker.isSessionMoved(txn)) {
            // During a hold, this transaction matched no pending write. If its session has a connection here, the state
            // of that connection's writes is unknown. Resending them could duplicate one, so close the connection.
            attachments.close(attachments.of(txn.header().sessionId()), CloseReason.UNKNOWN_OUTCOME);
        }
        return null;
    }

    /**
     * Called when the leader has responded to a sync. That is a client's sync, a {@link Barrier}, or a sync that completes a reconnect. A
     * reconnect uses a sync if this server gets no {@link SessionMarker} token from its leader.
     */
    public void onSynced(WriteRequest.Origin origin) {
        if (origin instanceof Resumption resumption) {
            // The connection gets no token. If this server is behind a ZooKeeper observer master, the history does
            // contain markers, but this server cannot determine which marker belongs to this connection.
            attachments.grant(resumption, SessionMarker.NO_TOKEN);
        } else if (origin instanceof Barrier) {
            barrierPassed = true;
        } else if (origin instanceof PendingRequest sync && syncs.remove(sync)) {
            stream.synced(sync.request().origin());
        }
    }

    /**
     * Called when an observer master has refused this write, because the session has moved to the master itself or to another of its
     * observers. A client may repeat an xid, so the xid does not identify the write. The connection closes anyway, so all its writes are
     * dropped.
     */
    void onReturned(ForwardedRequest write) {
        for (Iterator<PendingRequest> all = writes.iterator(); all.hasNext(); ) {
            PendingRequest pending = all.next();
            if (pending.request().sessionId() == write.sessionId()) {
                all.remove();
                drop(pending);
            }
        }
    }

    // Between roles.

    /** The number of writes that were sent to a leader and are not committed here. */
    public int sentWrites() {
        return writes.size() + newSessions.size();
    }

    /** The number of requests that wait for a new leader, or for a slow connection between servers. */
    public int unsent() {
        return unsent.size() + waiting.size();
    }

    /** Keeps all requests, and sends none until {@link #resume}. */
    public void hold() {
        serving = null;
        unsent.addAll(waiting.removeAll());
        barrierPassed = false;
    }

    /** Asks the leader to respond when it has committed everything that it has received. Call only during a hold. */
    public void sendBarrier(Serving learner) {
        learner.syncAll(new Barrier());
    }

    public boolean isBarrierPassed() {
        return barrierPassed;
    }

    /** Closes the connections of all sent writes, because the same leader may still commit them. */
    public void giveUpSentWrites() {
        sent().forEach(write -> attachments.close(write.attachment(), CloseReason.UNKNOWN_OUTCOME));
    }

    private Stream<PendingRequest> sent() {
        return Stream.concat(writes.stream(), newSessions.values().stream());
    }

    /** Sends all requests to a new role, in their original order. Returns the number of writes that were sent for a second time. */
    public int resume(Serving next) {
        int repeated = (int) sent().filter(PendingRequest::isAttached).count();
        unsent.addAll(newSessions.values());
        List<PendingRequest> all = Stream.of(writes, syncs, unsent)
                .flatMap(Collection::stream)
                .sorted(Comparator.comparingLong(PendingRequest::number))
                .toList();
        forgetRequests();
        serving = next;
        for (PendingRequest request : all) {
            if (request.isAttached()) {
                submit(request);
            } else {
                drop(request);
            }
        }
        return repeated;
    }

    /** Called when this server has stopped serving its clients, so that no client waits for a response. */
    public void clear() {
        serving = Serving.NOBODY;
        locals.endUpgrades();
        forgetRequests();
    }

    private void forgetRequests() {
        barrierPassed = false;
        writes.clear();
        newSessions.clear();
        waiting.removeAll();
        syncs.clear();
        unsent.clear();
    }
}
