package io.paddock.server.flow;

import io.paddock.common.protocol.TrackedXid;

/**
 * The flow-control state of one connection within its loop's {@link FlowControl}: its read quota, its outstanding requests and its queued
 * output. Only this class turns reading from the connection on and off. Reading stops in the first three of these states:
 *
 * <ul>
 *   <li><em>Paused:</em> too many requests are outstanding, or the connection's {@link WriteWindow} is full.
 *   <li><em>Suspended:</em> the session is opening, authenticating or closing.
 *   <li><em>Waiting for memory:</em> the requests of all connections use too much memory.
 *   <li><em>Blocked:</em> read requests wait for a slow client or for outbound memory, or a write waits for the audit log. The loop keeps
 *       reading from the socket until the connection is paused.
 * </ul>
 *
 * <p>Owned by the event loop.
 */
public final class Credit {

    /**
     * A request has a weight of 1, plus 1 for each multiple of this size. The limit on outstanding requests counts weight, so its default
     * of 1,000 admits 16 MB instead of 1 GB.
     */
    public static final int BYTES_PER_WEIGHT = 16 << 10;

    /** The maximum number of outstanding requests that have no weight, such as pings. */
    private static final int WEIGHTLESS_MAX = 4096;

    /** The number of bytes that are read while the socket's send buffer is full, so that the server still receives the client's pings. */
    private static final int READ_WHILE_FULL_BYTES = 64 << 10;

    private final FlowControl flow;
    private final Transport transport;
    private final ReadQuota quota;
    private final OutboundAccount outbound;
    private final RequestAccount memory;

    private int outstanding;
    private int weight;

    /** The number of requests that have passed the throttle, but are not in flight and have no response yet. */
    private int waiting;

    private long largeBytes;
    private int bytesReadWhileFull;
    private boolean blocked;
    private boolean paused;

    /** True while the state of the session allows no further requests. */
    private boolean suspended;

    /** The value last passed to {@link Transport#wantFrames}. */
    private boolean framesWanted = true;

    Credit(FlowControl flow, Transport transport, OutboundAccount outbound) {
        this.flow = flow;
        this.transport = transport;
        this.outbound = outbound;
        this.quota = new ReadQuota(flow, transport);
        this.memory = new RequestAccount(flow);
    }

    // Reading. The transport calls these methods.

    /** Returns whether the transport should read from the socket, given the bytes that it has read and not delivered. */
    public boolean wantsBytes(int bufferedBytes) {
        boolean hasBufferedEnough = quota.hasWaitingFrames() && bufferedBytes >= flow.readBytes();
        return framesWanted
                && !hasBufferedEnough
                && !memory.isWaiting()
                && (bytesReadWhileFull < READ_WHILE_FULL_BYTES || transport.isWritable());
    }

    public void onBytesRead(int bytes) {
        if (!transport.isWritable()) {
            bytesReadWhileFull += bytes;
        }
    }

    /** Returns false if this frame and all later ones must wait for {@link #tryResumeReading}. */
    public boolean tryTakeFrame(int frameBytes) {
        return quota.tryTake(frameBytes);
    }

    /**
     * Called when a long frame starts to arrive. If there is no memory for the rest of the frame, reading stops. The transport calls this
     * method again after {@code onMemory}, which may run on any thread.
     */
    public void reserveBuffer(int frameBytes, Runnable onMemory) {
        if (framesWanted || memory.isWaiting()) {
            memory.reserveBuffer(frameBytes, onMemory);
        }
    }

    /**
     * Reserves heap for decoding a complete frame. Returns false if the frame must wait until {@code onMemory} runs, which may be on any
     * thread.
     */
    public boolean tryReserveHeap(int frameBytes, Runnable onMemory) {
        return memory.tryReserveHeap(frameBytes, onMemory);
    }

    /** Called when the transport has delivered the frame for which it reserved memory. */
    public void onFrameDelivered() {
        memory.releaseTickets();
    }

    public boolean waitsForMemory() {
        return memory.isWaiting();
    }

    /** Returns true if other connections may be waiting for the memory of this connection's requests. */
    public boolean delaysOthers() {
        return memory.delaysOthers();
    }

    /** Called when the transport has offered all frames that have arrived. */
    public void endOfRead() {
        quota.endOfRead();
    }

    /** Call once for each {@link Transport#readLater}. Returns true if the transport should offer its waiting frames now. */
    public boolean tryResumeReading() {
        return quota.tryResume(framesWanted);
    }

    /** Called when the client has disconnected. Returns true if frames were waiting for the quota; the transport should offer them now. */
    public boolean liftQuota() {
        boolean hadWaitingFrames = quota.hasWaitingFrames();
        quota.lift();
        return hadWaitingFrames;
    }

    // Requests. The session layer calls these methods.

    public void setSuspended(boolean value) {
        suspended = value;
        updateReading();
    }

    public boolean isLarge(int frameBytes) {
        return flow.largeRequests().isLarge(frameBytes);
    }

    /** Returns false if the large requests in flight would exceed their limit. */
    public boolean tryReserveLarge(int frameBytes) {
        boolean reserved = flow.largeRequests().tryAcquire(frameBytes);
        largeBytes += reserved ? frameBytes : 0;
        return reserved;
    }

    public void releaseLarge(long bytes) {
        largeBytes -= bytes;
        flow.largeRequests().release(bytes);
    }

    public void onReceived(int xid, int frameBytes) {
        add(1, weigh(xid, frameBytes), 0);
        if (!paused && isOverLimit()) {
            paused = true;
            flow.paused(blocked).add(this);
            flow.onHold(Hold.OUTSTANDING_LIMIT);
            updateReading();
        }
    }

    public void onAnswered(int xid, int frameBytes) {
        add(-1, -weigh(xid, frameBytes), 0);
    }

    /** Charges the heap usage of a request to this connection, or releases it if the number is negative. */
    public void addRequestBytes(long bytes) {
        memory.add(bytes);
    }

    public void onWriteAnswered(long heapBytes, long latencyNanos, long zxid) {
        memory.onWriteAnswered(heapBytes, latencyNanos, zxid);
    }

    public void addWaiting(int requests) {
        add(0, 0, requests);
    }

    public void resumeIfWithinLimit() {
        if (paused && !isOverLimit()) {
            paused = false;
            flow.paused(blocked).remove(this);
            updateReading();
        }
    }

    /**
     * Sets whether the connection is blocked. {@link FlowControl} keeps separate totals for blocked connections, so this moves the
     * connection's requests to the other total.
     */
    public void setBlocked(boolean value) {
        if (blocked != value) {
            flow.add(0, -weight, -waiting, blocked);
            flow.add(0, weight, waiting, value);
            if (flow.paused(blocked).remove(this)) {
                flow.paused(value).add(this);
            }
            blocked = value;
        }
    }

    /** Releases all outstanding requests, which will get no response. Queued output remains charged until {@link #onOutputGone}. */
    public void releaseRequests() {
        paused = false;
        flow.paused(blocked).remove(this);
        add(-outstanding, -weight, -waiting);
        memory.releaseAll();
        if (largeBytes > 0) {
            releaseLarge(largeBytes);
        }
    }

    public int outstanding() {
        return outstanding;
    }

    public boolean isPaused() {
        return paused;
    }

    public boolean isBlocked() {
        return blocked;
    }

    // Output.

    /** Accounts for flushed output. Aborts the connection if too much output is queued for a slow client. */
    public void onFlushed(long bytes, boolean socketWasFull) {
        outbound.onFlushed(bytes, socketWasFull);
    }

    /** Called when the socket has become writable or has closed. */
    public void onOutputGone() {
        bytesReadWhileFull = 0;
        outbound.release();
    }

    /** Call periodically. Returns true if the client has received queued output since the previous call. May abort the connection. */
    public boolean checkProgress() {
        memory.checkReceiving();
        return outbound.checkProgress(memory.delaysOthers());
    }

    /** As in ZooKeeper, requests with a reserved xid do not count against the limit. */
    private static int weigh(int xid, int frameBytes) {
        return xid > 0 || TrackedXid.isTracked(xid) ? 1 + frameBytes / BYTES_PER_WEIGHT : 0;
    }

    private void add(int requests, int requestWeight, int waitingRequests) {
        outstanding += requests;
        weight += requestWeight;
        waiting += waitingRequests;
        flow.add(requests, requestWeight, waitingRequests, blocked);
    }

    /** Returns true if reading must pause. The loop's limit does not apply to a connection that has no weighted request outstanding. */
    private boolean isOverLimit() {
        return outstanding - weight >= WEIGHTLESS_MAX
                || memory.isWindowFull()
                || (weight > 0 && flow.isOverLimit(blocked));
    }

    private void updateReading() {
        boolean wanted = !paused && !suspended && !flow.isStopped();
        if (wanted != framesWanted) {
            framesWanted = wanted;
            if (wanted) {
                quota.onFramesWanted();
            }
            transport.wantFrames(wanted);
        }
    }
}
