package io.paddock.server.session.notify;

import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.common.protocol.SetWatches;
import io.paddock.common.protocol.WatchType;
import io.paddock.server.flow.ClientMemory;
import io.paddock.server.session.connection.Connection;
import io.paddock.server.session.connection.DisconnectCause;
import io.paddock.server.session.connection.LimitListener;
import io.paddock.server.session.connection.ShardClock;
import io.paddock.server.watch.WatchTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps the connections of one event loop and their <em>state</em> (watches, identities and undelivered events) within the server's
 * {@link ClientMemory}. The clients that use the most memory are restricted first. A connection is <em>large</em> if it has at least half
 * the state of the server's largest connection.
 *
 * <ol>
 *   <li>Above 85 % of the limit, large connections may not add state. The remaining memory is a reserve for the other clients.
 *   <li>Above 90 %, large connections are closed, which refills the reserve.
 *   <li>Above 95 %, only connections with a few watches may add state. The watches of such connections are never refused.
 * </ol>
 *
 * <p>If the connections themselves use most of the memory, closing the large ones would punish the wrong clients. Then new connections are
 * refused instead: above 85 % from addresses that have many connections, and above 95 % from all but a few loopback clients. The newest
 * connections are closed only when the limit has dropped so far that the usage exceeds it by more than a tolerated margin; see
 * {@link ClientMemory#exceedsOverdraft}.
 *
 * <p>Owned by the event loop.
 */
public final class ClientStateLimit {

    /** Below this percentage of the limit, connections are not compared with each other. */
    private static final int RELAXED_PERCENT = 75;

    private static final int REFUSE_LARGE_PERCENT = 85;
    private static final int CLOSE_LARGE_PERCENT = 90;
    private static final int REFUSE_ALL_PERCENT = 95;

    /** State up to this size is always allowed. It is about 10 watches, which the heap estimate of a connection already includes. */
    private static final int SMALL_STATE_BYTES = 1 << 10;

    private static final int FEW_CONNECTIONS = 8;

    /** Each loop admits this many loopback connections above the limit, so that an operator can delete znodes. */
    private static final int OPERATOR_CONNECTIONS = 4;

    /** A client that has sent no further watches for this long is assumed to have restored all its watches after a reconnect. */
    private static final long RESTORE_PAUSE_MS = 1_000;

    /** The heap usage of one identity: its record, its strings, and its entries in the connection's list. */
    private static final int IDENTITY_BYTES = 200;

    /** While the usage is far below the limit, this loop may add this many bytes before it checks the total of all loops again. */
    private static final int UNCHECKED_BYTES = 16 << 10;

    /** Limits how often connections are compared, because a comparison visits every connection. */
    private static final long COMPARISON_INTERVAL_MS = 50;

    private static final class Account {
        long connectionBytes;

        /** The state that is not in the watch table. */
        long otherBytes;

        int identities;
        boolean isOperator;
        boolean restoredWatches;
        long firstRestoreMs;
        long lastRestoreMs;
    }

    private final ClientMemory memory;
    private final ClientMemory.Part part;
    private final long watchesPerSession;
    private final WatchTable<Connection> watches;
    private final DeferredWatchRemoval deferredRemoval;
    private final ShardClock clock;
    private final LimitListener listener;
    private final Consumer<Connection> close;

    /** The oldest connection is first. */
    private final Map<Connection, Account> accounts = new LinkedHashMap<>();

    private long connectionBytes;
    private long otherBytes;
    private int operators;
    private long uncheckedBytesLeft;
    private long nextComparisonMs = Long.MIN_VALUE;

    /** @param close disconnects at once, and closes the transport after the next flush */
    public ClientStateLimit(
            ClientStateOptions options,
            WatchTable<Connection> watches,
            DeferredWatchRemoval deferredRemoval,
            ShardClock clock,
            LimitListener listener,
            Consumer<Connection> close) {
        this.memory = options.memory();
        this.part = memory.newPart();
        this.watchesPerSession = options.watchesPerSession();
        this.watches = watches;
        this.deferredRemoval = deferredRemoval;
        this.clock = clock;
        this.listener = listener;
        this.close = close;
    }

    // Connections.

    /** Called when a client requests a session. Returns false if its connection must be closed. */
    public boolean tryAdmit(Connection connection) {
        long bytes = connection.link().heapBytes();
        boolean full = memory.exceeds(REFUSE_LARGE_PERCENT, bytes)
                && memory.isMostlyConnections()
                && (memory.exceeds(REFUSE_ALL_PERCENT, bytes)
                        || connection.link().connectionsOfAddress() > FEW_CONNECTIONS);
        if (full && (operators == OPERATOR_CONNECTIONS || !connection.link().isLoopback())) {
            listener.connectionRefusedForMemory(connection);
            return false;
        }
        Account account = new Account();
        account.connectionBytes = bytes;
        account.isOperator = full;
        operators += full ? 1 : 0;
        account.identities = connection.identities().size();
        accounts.put(connection, account);
        connectionBytes += bytes;
        report();
        return true;
    }

    /** Charges the identities that the connection has gained. Returns false if the connection must be closed. */
    public boolean tryKeepIdentities(Connection connection) {
        Account account = accounts.get(connection);
        List<AuthId> identities = connection.identities();
        long bytes = 0;
        for (; account.identities < identities.size(); account.identities++) {
            bytes += IDENTITY_BYTES
                    + 2L * identities.get(account.identities).id().length();
        }
        boolean fits = bytes == 0 || fits(connection, bytes, REFUSE_LARGE_PERCENT);
        charge(connection, bytes);
        if (!fits) {
            listener.closedForMemory(connection, stateOf(connection));
        }
        return fits;
    }

    /** Charges state that is not in the watch table, or releases it if the number is negative. */
    void charge(Connection connection, long bytes) {
        accounts.get(connection).otherBytes += bytes;
        otherBytes += bytes;
    }

    public void onDisconnected(Connection connection) {
        Account account = accounts.remove(connection);
        if (account != null) {
            connectionBytes -= account.connectionBytes;
            otherBytes -= account.otherBytes;
            operators -= account.isOperator ? 1 : 0;
            report();
        }
    }

    /** Called when the server has stopped serving clients and all connections are closed. */
    public void close() {
        part.close();
    }

    // Watches.

    /** Returns false if the request that asks for this watch must fail. */
    boolean allowsWatch(Connection connection, Path path) {
        if (watchesPerSession != ClientMemory.NO_LIMIT
                && watches.pathCountOf(connection) >= watchesPerSession
                && !watches.holds(path, connection, WatchType.ANY)) {
            listener.watchRefusedForCount(connection, watchesPerSession);
            return false;
        }
        long bytes = WatchTable.heapBytesOfWatch(path.length());
        if (fitsUnchecked(bytes)
                || watches.holds(path, connection, WatchType.ANY)
                || fits(connection, bytes, REFUSE_LARGE_PERCENT)) {
            return true;
        }
        listener.watchRefusedForMemory(connection, stateOf(connection));
        return false;
    }

    /**
     * Returns false if there is no memory for the watches that a client restores after a reconnect. The connection must then be closed,
     * because clients ignore errors from setWatches. The threshold for restoring watches is higher than for setting new ones, so that a
     * large client at the limit can still move to another server.
     */
    boolean allowsRestore(Connection connection, SetWatches set) {
        Account account = accounts.get(connection);
        long evictedBytes = account.restoredWatches ? 0 : memory.evictedBytes(connection.sessionId(), clock.nowMs());
        if (evictedBytes > 0 && memory.exceeds(CLOSE_LARGE_PERCENT, evictedBytes)) {
            // The client reconnects about once a second. Each attempt would otherwise fill the table and empty it
            // again.
            listener.closedForMemory(connection, evictedBytes);
            return false;
        }
        account.lastRestoreMs = clock.nowMs();
        if (!account.restoredWatches) {
            account.restoredWatches = true;
            account.firstRestoreMs = account.lastRestoreMs;
        }
        long bytes = Stream.of(set.data(), set.exist(), set.child(), set.persistent(), set.recursive())
                .flatMap(List::stream)
                .mapToLong(path -> WatchTable.heapBytesOfWatch(path.length()))
                .sum();
        if (fitsUnchecked(bytes) || fits(connection, bytes, CLOSE_LARGE_PERCENT)) {
            return true;
        }
        onEvicted(connection, bytes);
        return false;
    }

    private boolean fitsUnchecked(long bytes) {
        if (bytes > uncheckedBytesLeft) {
            report();
            uncheckedBytesLeft = memory.exceeds(RELAXED_PERCENT, UNCHECKED_BYTES) ? 0 : UNCHECKED_BYTES;
        }
        boolean fits = bytes <= uncheckedBytesLeft;
        uncheckedBytesLeft -= fits ? bytes : 0;
        return fits;
    }

    private boolean fits(Connection connection, long bytes, int percentIfLarge) {
        report();
        long state = stateOf(connection) + bytes;
        if (state <= SMALL_STATE_BYTES) {
            return true;
        } else if (memory.exceeds(percentIfLarge, bytes) && isLarge(state)) {
            return false;
        } else if (memory.exceeds(REFUSE_ALL_PERCENT, bytes)) {
            memory.requestEviction();
            return false;
        }
        if (state > part.largest()) {
            part.setLargest(state);
        }
        return true;
    }

    // Closing connections.

    /** Reports this loop's usage, and closes connections if the server's usage is too high. Returns true if the caller must flush. */
    public boolean enforce() {
        report();
        return memory.exceeds(RELAXED_PERCENT, 0) && clock.nowMs() >= nextComparisonMs && compareAndClose();
    }

    /** Like {@link #enforce}, but ignores the minimum interval between comparisons. Call periodically. */
    public boolean onTick() {
        report();
        if (memory.exceeds(RELAXED_PERCENT, 0)) {
            return compareAndClose();
        }
        findLargest();
        memory.onRelaxed();
        return false;
    }

    private boolean compareAndClose() {
        if (memory.takeWarning()) {
            listener.clientStateHigh();
        }
        int before = accounts.size();
        if (memory.exceeds(REFUSE_LARGE_PERCENT, 0)) {
            deferredRemoval.removeAll();
        }
        watches.trim();
        report();
        findLargest();
        if (!memory.isMostlyConnections()) {
            boolean requested = part.largest() >= memory.largest() && memory.takeEvictionRequest();
            if (requested || (memory.exceeds(CLOSE_LARGE_PERCENT, 0) && isLarge(part.largest()))) {
                closeLargest();
            }
        } else if (memory.exceedsOverdraft()) {
            closeNewest();
        }
        nextComparisonMs = clock.nowMs() + COMPARISON_INTERVAL_MS;
        return accounts.size() < before;
    }

    private void closeLargest() {
        List<Connection> bySize = new ArrayList<>(accounts.keySet());
        bySize.sort(Comparator.comparingLong(this::stateOf).reversed());
        long largestSpared = 0;
        for (Connection connection : bySize) {
            long state = stateOf(connection);
            part.setLargest(Math.max(state, largestSpared));
            if (state <= SMALL_STATE_BYTES || !isLarge(state)) {
                break;
            } else if (isRestoring(connection)) {
                largestSpared = part.largest();
                continue;
            }
            evict(connection);
            memory.takeEvictionRequest();
            if (!memory.exceeds(REFUSE_LARGE_PERCENT, 0) || memory.isMostlyConnections()) {
                break;
            }
        }
        findLargest();
    }

    /**
     * Closes the newest connections, because the older ones predate the overload. Each loop closes at most 1/8 of its connections at a
     * time, so that all loops contribute.
     */
    private void closeNewest() {
        List<Connection> byAge = new ArrayList<>(accounts.keySet());
        byAge.removeIf(connection -> accounts.get(connection).isOperator || isRestoring(connection));
        Collections.reverse(byAge);
        for (int i = 0; i < byAge.size() / 8 && memory.exceedsOverdraft(); i++) {
            evict(byAge.get(i));
        }
    }

    /**
     * Returns true while the connection is restoring watches, and so must not be closed. A client restores its watches in several requests,
     * and adopts the zxid of the first response. If it is disconnected in between, its remaining watches miss their events. This protection
     * ends when the restore has taken longer than the session timeout.
     */
    private boolean isRestoring(Connection connection) {
        Account account = accounts.get(connection);
        long nowMs = clock.nowMs();
        return account.restoredWatches
                && nowMs - account.lastRestoreMs < RESTORE_PAUSE_MS
                && nowMs - account.firstRestoreMs < connection.timeoutMs();
    }

    private void evict(Connection connection) {
        onEvicted(connection, 0);
        connection.closingFor(DisconnectCause.MEMORY_LIMIT);
        close.accept(connection);
        deferredRemoval.removeAll();
        watches.trim();
        report();
    }

    private void onEvicted(Connection connection, long refusedBytes) {
        long state = stateOf(connection) + refusedBytes;
        if (state > SMALL_STATE_BYTES && isLarge(state)) {
            // Paths share prefixes, so the whole table may be smaller than the estimate for one connection.
            long bytes = Math.min(watches.heapBytesOf(connection), watches.heapBytes()) + refusedBytes;
            memory.onEvicted(connection.sessionId(), bytes, clock.nowMs());
        }
        listener.closedForMemory(connection, state);
    }

    private void findLargest() {
        long largest = 0;
        for (Map.Entry<Connection, Account> each : accounts.entrySet()) {
            largest = Math.max(largest, watches.heapBytesOf(each.getKey()) + each.getValue().otherBytes);
        }
        part.setLargest(largest);
    }

    private boolean isLarge(long state) {
        return 2 * state >= memory.largest();
    }

    private long stateOf(Connection connection) {
        return watches.heapBytesOf(connection) + accounts.get(connection).otherBytes;
    }

    private void report() {
        part.report(connectionBytes, watches.heapBytes() + otherBytes);
    }
}
