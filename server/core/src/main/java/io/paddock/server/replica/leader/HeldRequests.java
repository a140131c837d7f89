package io.paddock.server.replica.leader;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The requests that wait at a leader, because it may propose nothing or because the connections to its followers are full. They keep their
 * order, since a server matches its writes to the transactions by order. Only new sessions and reconnects go first, and they ignore full
 * connections: their transactions are tiny, and their clients wait for a short time only.
 *
 * <p>Owned by the replica thread.
 */
final class HeldRequests {

    enum Kind {
        /** Waits for room on the connections to the followers. */
        WRITE,
        /** Only keeps its place among the writes. */
        ORDERED,
        /** Goes first. */
        NEW_SESSION,
        /** Goes first, but not before a request of its session. */
        RECONNECT,
        /** Also stays behind the earlier ones of this kind from its server, which may match the responses by order. */
        RECONNECT_IN_ORDER
    }

    /**
     * @param link the learner's connection, or {@code SyncRounds.HERE}
     * @param bytes above 0
     */
    record Request(Kind kind, long link, long sessionId, long bytes, Runnable action) {}

    private final BooleanSupplier mayPropose;
    private final BooleanSupplier linksHaveRoom;

    private final ArrayDeque<Request> urgent = new ArrayDeque<>();
    private final ArrayDeque<Request> ordered = new ArrayDeque<>();

    // These three describe the ordered requests.
    private final Map<Long, Long> bytesByLink = new HashMap<>();
    private final Map<Long, Long> bytesBySession = new HashMap<>();
    private final Map<Long, Long> reconnectsByLink = new HashMap<>();

    HeldRequests(BooleanSupplier mayPropose, BooleanSupplier linksHaveRoom) {
        this.mayPropose = mayPropose;
        this.linksHaveRoom = linksHaveRoom;
    }

    /** Runs the request now, or in a later {@link #release}. */
    void submit(Request request) {
        boolean goesFirst = goesFirst(request);
        if (urgent.isEmpty() && (goesFirst || ordered.isEmpty()) && mayRun(request)) {
            request.action.run();
        } else if (goesFirst) {
            urgent.add(request);
        } else {
            ordered.add(request);
            count(request, 1);
        }
    }

    private boolean goesFirst(Request request) {
        boolean mayOvertake = request.kind == Kind.RECONNECT
                || (request.kind == Kind.RECONNECT_IN_ORDER && !reconnectsByLink.containsKey(request.link));
        return request.kind == Kind.NEW_SESSION || (mayOvertake && !bytesBySession.containsKey(request.sessionId));
    }

    private boolean mayRun(Request request) {
        return mayPropose.getAsBoolean() && (request.kind != Kind.WRITE || linksHaveRoom.getAsBoolean());
    }

    void release() {
        while (!urgent.isEmpty() && mayRun(urgent.peek())) {
            urgent.remove().action.run();
        }
        while (!ordered.isEmpty() && mayRun(ordered.peek())) {
            Request request = ordered.remove();
            count(request, -1);
            request.action.run();
        }
    }

    private void count(Request request, int sign) {
        add(bytesByLink, request.link, sign * request.bytes);
        add(bytesBySession, request.sessionId, sign * request.bytes);
        if (request.kind == Kind.RECONNECT_IN_ORDER) {
            add(reconnectsByLink, request.link, sign);
        }
    }

    private static void add(Map<Long, Long> sums, long key, long bytes) {
        sums.merge(key, bytes, (sum, more) -> sum + more == 0 ? null : sum + more);
    }

    /** The size of the ordered requests that came over that connection. */
    long bytesFrom(long link) {
        return bytesByLink.getOrDefault(link, 0L);
    }

    int size() {
        return urgent.size() + ordered.size();
    }
}
