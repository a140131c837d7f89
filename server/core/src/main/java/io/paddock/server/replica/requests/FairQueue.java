package io.paddock.server.replica.requests;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * The requests of this server's clients that wait for a slow connection between servers. Each session's requests stay in order, and the
 * sessions get equal shares of the bytes. So a small write does not wait for the backlog of a bulk writer.
 *
 * <p>A request's <em>turn</em> is the number of bytes that each busy session will have sent when the request is through. Owned by the
 * replica thread.
 */
final class FairQueue {

    private record Entry(PendingRequest request, long turn) {}

    private final PriorityQueue<Entry> entries = new PriorityQueue<>(
            Comparator.comparingLong(Entry::turn).thenComparingLong(entry -> entry.request.number()));

    /** The turn of each session's newest waiting request. */
    private final Map<Long, Long> lastTurns = new HashMap<>();

    private long currentTurn;

    boolean isEmpty() {
        return entries.isEmpty();
    }

    int size() {
        return entries.size();
    }

    boolean hasRequestOf(long sessionId) {
        return lastTurns.containsKey(sessionId);
    }

    void add(PendingRequest request) {
        long sessionId = request.request().sessionId();
        long turn = lastTurns.getOrDefault(sessionId, currentTurn) + PendingRequest.bytesOf(request.request());
        lastTurns.put(sessionId, turn);
        entries.add(new Entry(request, turn));
    }

    PendingRequest remove() {
        Entry first = entries.remove();
        currentTurn = first.turn;
        lastTurns.remove(first.request.request().sessionId(), first.turn);
        return first.request;
    }

    /** Returns the requests in no particular order. */
    List<PendingRequest> removeAll() {
        List<PendingRequest> all = entries.stream().map(Entry::request).toList();
        entries.clear();
        lastTurns.clear();
        return all;
    }
}
