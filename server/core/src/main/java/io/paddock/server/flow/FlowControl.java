package io.paddock.server.flow;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Applies backpressure to the connections of one event loop (server semantics, section 12; decision 0032). This class tracks the loop's
 * totals, and each connection's {@link Credit} tracks that connection's part.
 *
 * <p>A connection is <em>paused</em> while the loop does not read from it because too many requests are outstanding. It is <em>blocked</em>
 * while its requests wait for a slow client, for memory or for the audit log. The requests of blocked connections limit only blocked
 * connections. Otherwise one stuck client would limit every other client to a single request at a time.
 *
 * <p>Owned by the event loop.
 */
public final class FlowControl {

    /** The number of requests that all busy connections share in one loop iteration. This is a few tens of milliseconds of work. */
    static final int ITERATION_REQUESTS = 16_384;

    /** The minimum number of requests that one connection may deliver per iteration. With fewer, system calls would be most of the work. */
    static final int READER_REQUESTS_MIN = 16;

    private static final int ITERATION_BYTES = 16 << 20;
    static final int READ_BYTES_MIN = 2 << 10;
    static final int READ_BYTES_MAX = 64 << 10;

    /**
     * The paused connections together may exceed the limit on outstanding requests by this multiple of that limit. This saves system calls.
     */
    private static final long EXCESS_FACTOR = 16;

    /**
     * A loop that exceeds its limit on outstanding requests borrows further quota from a {@link SharedPool}. It borrows at least this many
     * requests at a time, so that loops seldom contend for the pool.
     */
    private static final int LOAN_REQUESTS = 64;

    /** The loop reports the memory of its requests in steps of this size, to reduce contention on the shared counter. */
    private static final int REPORT_BYTES = 16 << 10;

    private final FlowLimits limits;
    private final LongSupplier nanos;
    private final Consumer<Hold> holds;
    private final Set<Credit> paused = new LinkedHashSet<>();
    private final Set<Credit> pausedAndBlocked = new LinkedHashSet<>();

    private int outstanding;

    /** The total {@linkplain Credit#BYTES_PER_WEIGHT weight} of the outstanding requests of connections that are not blocked. */
    private int activeWeight;

    private int blockedWeight;
    private int borrowed;
    private int admitted;

    /** The number of connections with frames left over for the next iteration. */
    private int scheduledReaders;

    /** The number of connections that have delivered new frames in this iteration. */
    private int arrivedReaders;

    /** The number of connections that have stopped reading because their next frame waits for memory. */
    private int readersWithoutMemory;

    private long requestBytes;
    private long reportedRequestBytes;

    /** The bytes reserved until the next flush for huge responses, which are larger than the loop's reusable buffers. */
    private long responseBytes;

    private boolean stopped;

    /** @param nanos a monotonic clock */
    public FlowControl(FlowLimits limits, LongSupplier nanos, Consumer<Hold> holds) {
        this.limits = limits;
        this.nanos = nanos;
        this.holds = holds;
    }

    public Credit open(Transport transport) {
        return new Credit(this, transport, new OutboundAccount(limits.outbound(), transport, nanos));
    }

    /** Counts a delay in the metrics. */
    public void onHold(Hold reason) {
        holds.accept(reason);
    }

    /** Returns the number of requests that have no response yet. */
    public int outstanding() {
        return outstanding;
    }

    /**
     * Returns the count that the request throttle limits: writes submitted to the replica, plus waiting requests of connections that are
     * not blocked.
     */
    public int admitted() {
        return admitted;
    }

    /** Counts a write as admitted. The write remains counted until the replica responds, even if its connection closes first. */
    public void onWriteSubmitted() {
        admitted++;
    }

    public void onWriteReturned() {
        admitted--;
    }

    public boolean allowsLargeResponse() {
        return limits.outbound().allowsLargeResponse() && !memory().responses().isFull();
    }

    /** Reserves the heap for a huge response until the next flush. Returns false if the read must wait. */
    public boolean tryReserveResponse(long bytes) {
        boolean reserved = memory().responses().tryAcquire(bytes);
        responseBytes += reserved ? bytes : 0;
        return reserved;
    }

    /** Returns true if there is enough memory to queue megabytes for one client whose socket is full. */
    public boolean hasSpareOutboundMemory() {
        return limits.outbound().hasSpareMemory();
    }

    /**
     * Returns the size of one socket read, which also bounds how far the loop reads ahead of the quota. The rest stays in the socket, so
     * TCP slows the client down.
     */
    public int readBytes() {
        int bytesPerReader =
                ITERATION_BYTES / (1 + scheduledReaders + arrivedReaders + readersWithoutMemory + paused.size());
        return Math.max(READ_BYTES_MIN, Math.min(READ_BYTES_MAX, bytesPerReader));
    }

    public void endOfIteration() {
        arrivedReaders = 0;
    }

    /** Resumes the paused connections that are within the limit again, and returns unused borrowed quota to the shared pool. */
    public void afterFlush() {
        if (responseBytes > 0) {
            memory().responses().add(-responseBytes);
            responseBytes = 0;
        }
        if (!paused.isEmpty() && isWithinLimit()) {
            List.copyOf(paused).forEach(Credit::resumeIfWithinLimit);
        }
        if (!pausedAndBlocked.isEmpty() && !isOverLimit(true)) {
            List.copyOf(pausedAndBlocked).forEach(Credit::resumeIfWithinLimit);
        }
        int unused = Math.min(borrowed, limits.outstandingMax() + borrowed - activeWeight);
        if (unused > 0 && (unused == borrowed || unused > LOAN_REQUESTS)) {
            borrowed -= unused;
            limits.spareRequests().giveBack(unused);
        }
    }

    /** Called when the server is stopping. No connection resumes reading afterwards. */
    public void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    /** Returns true if the outstanding requests exceed the limit. The loop never borrows from the shared pool for blocked connections. */
    boolean isOverLimit(boolean forBlocked) {
        return forBlocked ? activeWeight + blockedWeight > limits.outstandingMax() : !isWithinLimit();
    }

    private boolean isWithinLimit() {
        int shortfall = activeWeight - limits.outstandingMax() - borrowed;
        if (shortfall <= 0) {
            return true;
        }
        int loan = limits.spareRequests().borrow(Math.max(shortfall, LOAN_REQUESTS));
        borrowed += loan;
        return loan >= shortfall;
    }

    /** Returns the read quota of one connection. The quota drops to 1 when many connections are paused. */
    int requestsPerReader() {
        int share = Math.max(READER_REQUESTS_MIN, ITERATION_REQUESTS / (1 + scheduledReaders + arrivedReaders));
        long excess = paused.isEmpty() ? share : EXCESS_FACTOR * limits.outstandingMax() / paused.size();
        return (int) Math.max(1, Math.min(share, excess));
    }

    void onReaderArrived() {
        arrivedReaders++;
    }

    void addScheduledReaders(int count) {
        scheduledReaders += count;
    }

    void addReadersWithoutMemory(int count) {
        readersWithoutMemory += count;
    }

    void addRequestBytes(long bytes) {
        requestBytes += bytes;
        long unreported = requestBytes - reportedRequestBytes;
        if (Math.abs(unreported) >= REPORT_BYTES || (requestBytes == 0 && unreported != 0)) {
            reportedRequestBytes = requestBytes;
            memory().requests().add(unreported);
        }
    }

    public TrafficMemory memory() {
        return limits.memory();
    }

    void add(int requests, int weight, int waiting, boolean blocked) {
        outstanding += requests;
        if (blocked) {
            blockedWeight += weight;
        } else {
            activeWeight += weight;
            admitted += waiting;
        }
    }

    Set<Credit> paused(boolean blocked) {
        return blocked ? pausedAndBlocked : paused;
    }

    LargeRequestLimit largeRequests() {
        return limits.largeRequests();
    }
}
