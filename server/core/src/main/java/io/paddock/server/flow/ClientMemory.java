package io.paddock.server.flow;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The estimated heap of the connections and watches of all event loops, and its limit. Each loop reports its part and enforces the limit on its own
 * connections. Thread-safe.
 */
public final class ClientMemory {

    public static final long NO_LIMIT = Long.MAX_VALUE;

    private static final int WARNING_PERCENT = 80;

    /** How long the server remembers that the watches of a session did not fit. */
    private static final long EVICTION_MS = 30_000;

    private record Eviction(long sessionId, long bytes, long untilMs) {}

    private final LongSupplier limitBytes;
    private final long overdraftBytes;
    private final AtomicLong connectionBytes = new AtomicLong();
    private final AtomicLong stateBytes = new AtomicLong();
    private final AtomicLong sessionlessBytes = new AtomicLong();
    private final AtomicReference<List<Part>> parts = new AtomicReference<>(List.of());
    private final AtomicBoolean warned = new AtomicBoolean();
    private final AtomicBoolean evictionRequested = new AtomicBoolean();

    /** By the hash of the session id. A collision only costs the server one more attempt to restore the watches. */
    private final AtomicReferenceArray<Eviction> evictions = new AtomicReferenceArray<>(1024);

    /**
     * @param limitBytes may change at any time
     * @param overdraftBytes what open connections may keep above a limit that has fallen
     */
    public ClientMemory(LongSupplier limitBytes, long overdraftBytes) {
        this.limitBytes = limitBytes;
        this.overdraftBytes = overdraftBytes;
    }

    public static ClientMemory unlimited() {
        return new ClientMemory(() -> NO_LIMIT, 0);
    }

    /** The part of one event loop. Only that loop may call its methods. */
    public final class Part {
        private long reportedConnectionBytes;
        private long reportedStateBytes;

        /** Written by this part's loop, read by all loops. */
        private volatile long largestBytes;

        private Part() {}

        /** Replaces the previous report. The state is the watches, and all else that clients add to their connections. */
        public void report(long connections, long state) {
            if (connections != reportedConnectionBytes || state != reportedStateBytes) {
                connectionBytes.addAndGet(connections - reportedConnectionBytes);
                stateBytes.addAndGet(state - reportedStateBytes);
                reportedConnectionBytes = connections;
                reportedStateBytes = state;
            }
        }

        /** The state of the loop's largest connection. */
        public long largest() {
            return largestBytes;
        }

        public void setLargest(long bytes) {
            largestBytes = bytes;
        }

        public void close() {
            report(0, 0);
            parts.updateAndGet(all -> all.stream().filter(part -> part != this).toList());
        }
    }

    public Part newPart() {
        Part part = new Part();
        parts.updateAndGet(all -> Stream.concat(all.stream(), Stream.of(part)).toList());
        return part;
    }

    public long limitBytes() {
        return limitBytes.getAsLong();
    }

    public long usedBytes() {
        return connectionBytes.get() + stateBytes.get() + sessionlessBytes.get();
    }

    /** Sockets that have not asked for a session. They get only memory that is free, so {@link #exceeds} ignores them. */
    public void addSessionless(long bytes) {
        sessionlessBytes.addAndGet(bytes);
    }

    /** Returns true if the sessions, with these further bytes, use more than this percentage of the limit. */
    public boolean exceeds(int percent, long furtherBytes) {
        return connectionBytes.get() + stateBytes.get() + furtherBytes > limitBytes() / 100 * percent;
    }

    /** Returns true if the sessions use more than the limit and the overdraft together. */
    public boolean exceedsOverdraft() {
        return exceeds(100, -overdraftBytes);
    }

    /** Returns true if the connections themselves take more than their watches and identities. */
    public boolean isMostlyConnections() {
        return connectionBytes.get() > stateBytes.get();
    }

    /** The state of the server's largest connection. */
    public long largest() {
        long largest = 0;
        for (Part part : parts.get()) {
            largest = Math.max(largest, part.largest());
        }
        return largest;
    }

    /** Returns true for one caller each time the use rises above 80 %. */
    public boolean takeWarning() {
        return exceeds(WARNING_PERCENT, 0) && !warned.getAndSet(true);
    }

    /** The use is well below the limit. */
    public void onRelaxed() {
        warned.set(false);
        evictionRequested.set(false);
    }

    /** Asks the loop that has the largest connection to close it. */
    public void requestEviction() {
        evictionRequested.set(true);
    }

    public boolean takeEvictionRequest() {
        return evictionRequested.getAndSet(false);
    }

    /** The session has lost its connection, because these bytes did not fit. */
    public void onEvicted(long sessionId, long bytes, long nowMs) {
        evictions.set(slotOf(sessionId), new Eviction(sessionId, bytes, nowMs + EVICTION_MS));
    }

    /** Returns the bytes that recently did not fit for this session, or 0. */
    public long evictedBytes(long sessionId, long nowMs) {
        Eviction last = evictions.get(slotOf(sessionId));
        return last != null && last.sessionId == sessionId && nowMs < last.untilMs ? last.bytes : 0;
    }

    private int slotOf(long sessionId) {
        return Math.floorMod(Long.hashCode(sessionId), evictions.length());
    }
}
