package io.paddock.server.flow;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tracks the estimated heap usage of the connections and watches of all event loops against a limit. Each loop reports its part and
 * enforces the limit on its own connections. Thread-safe.
 *
 * <p>The usage has two components: the fixed cost of the connections, and their <em>state</em>. The state consists of watches, identities
 * and everything else that clients add to a connection. When the usage is too high, the server <em>evicts</em> a client by closing its
 * connection.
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

    /** Indexed by the hash of the session ID. A collision only costs the server one more attempt to restore the watches. */
    private final AtomicReferenceArray<Eviction> evictions = new AtomicReferenceArray<>(1024);

    /**
     * @param limitBytes may change at any time
     * @param overdraftBytes how far open connections may exceed the limit after it has dropped
     */
    public ClientMemory(LongSupplier limitBytes, long overdraftBytes) {
        this.limitBytes = limitBytes;
        this.overdraftBytes = overdraftBytes;
    }

    public static ClientMemory unlimited() {
        return new ClientMemory(() -> NO_LIMIT, 0);
    }

    /** The memory usage of one event loop. Only that loop may call these methods. */
    public final class Part {
        private long reportedConnectionBytes;
        private long reportedStateBytes;

        /** Written by this part's loop, read by all loops. */
        private volatile long largestBytes;

        private Part() {}

        /** Sets this loop's current usage for connections and for their state. Both values are in bytes. */
        public void report(long connections, long state) {
            if (connections != reportedConnectionBytes || state != reportedStateBytes) {
                connectionBytes.addAndGet(connections - reportedConnectionBytes);
                stateBytes.addAndGet(state - reportedStateBytes);
                reportedConnectionBytes = connections;
                reportedStateBytes = state;
            }
        }

        /** Returns the state size in bytes of this loop's largest connection. */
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

    /**
     * Accounts for sockets that have not requested a session yet. They may use only the memory that the sessions leave free, so
     * {@link #exceeds} ignores them.
     */
    public void addSessionless(long bytes) {
        sessionlessBytes.addAndGet(bytes);
    }

    /** Returns true if the memory of the sessions plus {@code furtherBytes} exceeds the given percentage of the limit. */
    public boolean exceeds(int percent, long furtherBytes) {
        return connectionBytes.get() + stateBytes.get() + furtherBytes > limitBytes() / 100 * percent;
    }

    /** Returns true if the sessions exceed the limit by more than the tolerated amount, {@code overdraftBytes}. */
    public boolean exceedsOverdraft() {
        return exceeds(100, -overdraftBytes);
    }

    /** Returns true if the connections themselves use more memory than their watches and identities. */
    public boolean isMostlyConnections() {
        return connectionBytes.get() > stateBytes.get();
    }

    /** Returns the state size in bytes of the server's largest connection. */
    public long largest() {
        long largest = 0;
        for (Part part : parts.get()) {
            largest = Math.max(largest, part.largest());
        }
        return largest;
    }

    /** Returns true for exactly one caller each time the usage rises above 80 % of the limit. */
    public boolean takeWarning() {
        return exceeds(WARNING_PERCENT, 0) && !warned.getAndSet(true);
    }

    /** Called when the usage is well below the limit. Re-enables the warning and cancels any eviction request. */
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

    /** Records that the session's connection was closed because it needed this many bytes and they did not fit. */
    public void onEvicted(long sessionId, long bytes, long nowMs) {
        evictions.set(slotOf(sessionId), new Eviction(sessionId, bytes, nowMs + EVICTION_MS));
    }

    /** Returns the bytes that the session needed when it was evicted, or 0 if it was not evicted recently. */
    public long evictedBytes(long sessionId, long nowMs) {
        Eviction last = evictions.get(slotOf(sessionId));
        return last != null && last.sessionId == sessionId && nowMs < last.untilMs ? last.bytes : 0;
    }

    private int slotOf(long sessionId) {
        return Math.floorMod(Long.hashCode(sessionId), evictions.length());
    }
}
