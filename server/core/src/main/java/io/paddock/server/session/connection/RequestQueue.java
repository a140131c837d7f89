package io.paddock.server.session.connection;

import io.paddock.common.ErrorCode;
import io.paddock.common.OpCode;
import io.paddock.common.Path;
import io.paddock.server.flow.Credit;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.DeferredRead;
import io.paddock.server.replica.stream.Answer;
import io.paddock.server.txn.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The requests of one connection that have no response yet, in the order of their arrival. A request moves through these stages, and never
 * overtakes another request:
 *
 * <ol>
 *   <li><em>Held:</em> a frame that arrived before the session was open or during a SASL step, and is not decoded yet.
 *   <li><em>Received:</em> decoded and charged to the connection's {@link Credit}. The loop's request throttle may keep the request here.
 *   <li><em>Waiting:</em> a read waits for the writes before it; a write waits for the reads before it.
 *   <li><em>In flight:</em> a write that was submitted to the replica, or a {@link DeferredRead} between two such writes. Deferring a read
 *       lets later writes be submitted before it is served. Other reads skip this stage.
 * </ol>
 *
 * <p>Only the oldest request can get a response, so responses are in request order. Owned by the event loop.
 */
public final class RequestQueue {

    private static final Outcome SYNCED = new Outcome(OpCode.SYNC, 0, null, null, null);

    private final Credit credit;
    private final ArrayDeque<byte[]> held = new ArrayDeque<>(1);
    private final ArrayDeque<Request> waiting = new ArrayDeque<>();
    private final ArrayDeque<Request> inFlight = new ArrayDeque<>();
    private int waitingWrites;

    /** The deferred reads after the newest write in flight. They are submitted to the replica together with the next write. */
    private final ArrayDeque<DeferredRead> unsubmittedReads = new ArrayDeque<>(0);

    /** The memory reserved for the responses of deferred reads; 0 only if there is none. */
    private int deferredBytes;

    /** Null until the connection has sent a write with enough data to count. */
    private DataInFlight dataInFlight;

    private long creatingBytes;

    /** True if a request was dropped, so no later write may take effect. */
    private boolean broken;

    /** The limit on multiRead requests in ClickHouse Keeper's dialect; 0 until the client has asked for the server's Keeper features. */
    private int keeperMultiReadBytesMax;

    private boolean clickHouse;

    private boolean tracksWrites;

    /** The number of writes that deleted nothing while the disks allowed only deletes, minus the number that deleted something. */
    private int futileWrites;

    /** The last result of {@link ClientGrants#subject}, cached; null without an access policy. */
    Subject subject;

    private boolean resumed;
    private boolean awaitsMarker;
    private long seenZxid;

    RequestQueue(Credit credit) {
        this.credit = credit;
    }

    /** Returns true if this connection has resumed an existing session. */
    public boolean isResumed() {
        return resumed;
    }

    public void markResumed() {
        resumed = true;
    }

    /**
     * Returns true until the session marker of this connection is applied. A session marker is the transaction that the leader commits for
     * a reconnect. Until it is applied, the tree may lack writes from the session's older connections (guarantee G5).
     */
    public boolean awaitsMarker() {
        return awaitsMarker;
    }

    public void setAwaitsMarker(boolean value) {
        awaitsMarker = value;
    }

    // Adding requests.

    public void hold(byte[] frame) {
        held.add(frame);
        credit.addRequestBytes(frame.length);
    }

    /** Returns null if no frame is held. */
    public byte[] takeHeld() {
        byte[] frame = held.poll();
        credit.addRequestBytes(frame == null ? 0 : -frame.length);
        return frame;
    }

    public void receive(Request request) {
        credit.addRequestBytes(request.heapBytes());
        credit.onReceived(request.xid(), request.frameBytes());
    }

    /** Adds a received request to the waiting ones. */
    public void admit(Request request) {
        waiting.add(request);
        waitingWrites += request.isWrite() ? 1 : 0;
        credit.addWaiting(1);
    }

    /**
     * Called when the client reads a path at which Keeper publishes its API version or features. ClickHouse does that first on every
     * connection.
     */
    public void markAsClickHouse() {
        clickHouse = true;
    }

    public boolean isClickHouse() {
        return clickHouse;
    }

    public void useKeeperDialect(int multiReadBytesMax) {
        keeperMultiReadBytesMax = multiReadBytesMax;
    }

    public boolean usesKeeperDialect() {
        return keeperMultiReadBytesMax > 0;
    }

    /** Returns the length that a multiRead request may have, even if it exceeds {@code jute.maxbuffer}. */
    public int keeperMultiReadBytesMax() {
        return keeperMultiReadBytesMax;
    }

    // Queries.

    /** Returns the number of received requests that have no response yet. */
    public int size() {
        return credit.outstanding();
    }

    /** Returns the oldest request, or null if there is none or if it is a write in flight. */
    public Request due() {
        Request oldest = inFlight.peek();
        if (oldest == null) {
            return waiting.peek();
        }
        return oldest.isWrite() ? null : oldest;
    }

    /** Returns the oldest waiting request, or null if there is none. */
    public Request firstWaiting() {
        return waiting.peek();
    }

    /** Returns the oldest request in flight, or null if there is none. */
    public Request firstInFlight() {
        return inFlight.peek();
    }

    public boolean hasWaitingWrite() {
        return waitingWrites > 0;
    }

    public int deferredBytes() {
        return deferredBytes;
    }

    /** An upper bound for the data that the writes in flight may leave at this path. Short data counts as 0. */
    public int dataBytesInFlight(Path path) {
        return dataInFlight == null ? 0 : dataInFlight.bytesAt(path);
    }

    /** Returns an upper bound on the bytes that the writes in flight may add to the list of the session's ephemerals. */
    public long creatingBytes() {
        return creatingBytes;
    }

    public int futileWrites() {
        return futileWrites;
    }

    public void setFutileWrites(int count) {
        futileWrites = count;
    }

    // Advancing requests.

    /** Fails the first waiting request, which must be a write, without submitting it to the replica. */
    public void refuseFirstWaiting(ErrorCode err) {
        waiting.element().decide(err, 0, false);
        waitingWrites--;
    }

    /** Puts the first waiting request, a write, in flight. Returns the deferred reads that must be served before the write is applied. */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    public List<DeferredRead> submitFirstWaiting() {
        Request write = takeFirstWaiting();
        inFlight.add(write);
        creatingBytes += creatingBytes(write);
        if (DataInFlight.mayCount(write.frameBytes())) {
            dataInFlight = dataInFlight == null ? new DataInFlight() : dataInFlight;
            dataInFlight.add(write.body());
        }
        // A sync changes nothing that a read could see.
        if (unsubmittedReads.isEmpty() || write.type() == OpCode.SYNC) {
            return List.of();
        }
        List<DeferredRead> overtaken = new ArrayList<>(unsubmittedReads);
        unsubmittedReads.clear();
        return overtaken;
    }

    /** Puts the first waiting request, which must not be a write, in flight, so that later writes need not wait for it. */
    public void deferFirstWaiting(DeferredRead deferred) {
        Request read = takeFirstWaiting();
        read.setDeferred(deferred);
        inFlight.add(read);
        unsubmittedReads.add(deferred);
        deferredBytes += deferred.expectedBytes();
    }

    /** Drops the first waiting request, which must not be a write. The client has disconnected and gets no response. */
    public void dropFirstWaiting() {
        release(takeFirstWaiting());
    }

    /** Removes the oldest request. The caller writes its response. */
    @SuppressWarnings("ReferenceEquality") // A deferred read is compared by identity.
    public Request removeOldest() {
        Request oldest = inFlight.isEmpty() ? takeFirstWaiting() : inFlight.remove();
        DeferredRead deferred = oldest.deferred();
        if (deferred != null) {
            deferred.claim();
            deferredBytes -= deferred.expectedBytes();
            if (unsubmittedReads.peek() == deferred) {
                unsubmittedReads.remove();
            }
        } else if (oldest.isWrite()) {
            creatingBytes -= creatingBytes(oldest);
            if (DataInFlight.mayCount(oldest.frameBytes())) {
                dataInFlight.remove(oldest.body());
            }
        }
        release(oldest);
        return oldest;
    }

    // Results of writes.

    /**
     * Completes the syncs at the head of the queue, because a later write of this connection is committed. The leader received those syncs
     * before that write, and a quorum has accepted the write. That is all that a sync waits for.
     */
    public void completeSyncs(long zxid) {
        for (Request next : inFlight) {
            if (next.isWrite() && next.type() == OpCode.SYNC) {
                next.setAnswer(new Answer(null, zxid, SYNCED));
            } else if (next.answer() == null) {
                break;
            }
        }
    }

    /**
     * Sets the zxid of the completed syncs at the head of the queue. They waited for an earlier read, and that read's response may carry a
     * later zxid. Responses must not go back in time.
     */
    public void raiseSyncs(long zxid) {
        for (Request next : inFlight) {
            if (next.answer() == null) {
                break;
            } else if (next.type() == OpCode.SYNC) {
                next.setAnswer(new Answer(null, zxid, next.answer().outcome()));
            }
        }
    }

    // Dropping requests.

    public void markBroken() {
        broken = true;
    }

    /** Returns true if an earlier request was dropped. The writes that take effect must be a prefix of those sent. */
    public boolean isBroken() {
        return broken;
    }

    /**
     * Drops all requests, and passes each deferred read to the consumer. Writes in flight still take effect, and their memory remains
     * counted until they complete.
     */
    public void clear(Consumer<DeferredRead> deferredReads) {
        long bytesAtReplica = 0;
        for (Request request : inFlight) {
            if (request.deferred() != null) {
                deferredReads.accept(request.deferred());
            } else if (request.answer() == null) {
                bytesAtReplica += request.heapBytes();
            }
        }
        broken |= hasWaitingWrite();
        held.clear();
        waiting.clear();
        inFlight.clear();
        unsubmittedReads.clear();
        waitingWrites = 0;
        deferredBytes = 0;
        credit.releaseRequests();
        credit.addRequestBytes(bytesAtReplica);
    }

    private Request takeFirstWaiting() {
        Request first = waiting.remove();
        waitingWrites -= first.isWrite() ? 1 : 0;
        credit.addWaiting(-1);
        return first;
    }

    private void release(Request request) {
        credit.addRequestBytes(-request.heapBytes());
        credit.onAnswered(request.xid(), request.frameBytes());
        if (request.isLarge()) {
            credit.releaseLarge(request.frameBytes());
        }
    }

    private static int creatingBytes(Request write) {
        OpCode type = write.type();
        return type == OpCode.CREATE
                        || type == OpCode.CREATE2
                        || type == OpCode.CREATE_IF_NOT_EXISTS
                        || type == OpCode.MULTI
                ? write.frameBytes()
                : 0;
    }

    /**
     * Called when the client has requested write tracking and the server has accepted. The client can then ask for the result of a write
     * whose response was lost.
     */
    public void startTrackingWrites() {
        tracksWrites = true;
    }

    public boolean tracksWrites() {
        return tracksWrites;
    }

    /** The highest zxid of the connect request and of all responses. */
    public long seenZxid() {
        return seenZxid;
    }

    public void onZxidSeen(long zxid) {
        seenZxid = Math.max(seenZxid, zxid);
    }
}
