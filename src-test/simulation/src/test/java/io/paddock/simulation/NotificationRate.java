package io.paddock.simulation;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks L8 for the election port, at any time of a run: no server keeps sending to another as fast as the network allows (H23). It counts the
 * milliseconds in which a server sends, because a server that resumes after a pause responds to its whole backlog at once.
 *
 * <p>Owned by the simulation's thread.
 */
final class NotificationRate {

    /** Timers and elections cause far fewer, and two servers that respond to each other cause about 250. */
    private static final int PER_SECOND_MAX = 100;

    private record Direction(long from, long to) {}

    private final Map<Direction, ArrayDeque<Long>> sentMs = new HashMap<>();

    void onSent(long from, long to, long nowMs) {
        ArrayDeque<Long> times = sentMs.computeIfAbsent(new Direction(from, to), direction -> new ArrayDeque<>());
        if (times.isEmpty() || times.getLast() != nowMs) {
            times.addLast(nowMs);
        }
        while (times.getFirst() <= nowMs - 1_000) {
            times.removeFirst();
        }
        if (times.size() > PER_SECOND_MAX) {
            throw new Broken(
                    "L8",
                    "server " + from + " has sent over " + PER_SECOND_MAX + " notifications to server " + to
                            + " in a second");
        }
    }
}
