package io.paddock.server.zab.ages;

import java.util.Arrays;

/**
 * A map from session IDs to the times of their last activity. It uses linear probing in two arrays, because a map of boxed numbers would not fit
 * into a session's share of the heap ({@code Footprint.SESSION_BYTES}).
 *
 * <p>Owned by the replica thread.
 */
public final class ActivityTimes {
    /** The time of a session that is not in the map. It is later than every other time. */
    public static final long UNKNOWN = Long.MAX_VALUE;

    /** Receives one entry. */
    public interface Visitor {
        void accept(long sessionId, long activeMs);
    }

    private static final long FREE = Long.MIN_VALUE;
    private static final long GOLDEN_RATIO = 0x9e37_79b9_7f4a_7c15L;

    private long[] ids = new long[2];
    private long[] times = {FREE, FREE};
    private int size;

    public long get(long sessionId) {
        long activeMs = times[slotOf(sessionId)];
        return activeMs == FREE ? UNKNOWN : activeMs;
    }

    /** Adds or replaces an entry. An entry with the time {@link #UNKNOWN} is visited like any other. */
    public void put(long sessionId, long activeMs) {
        int slot = slotOf(sessionId);
        size += times[slot] == FREE ? 1 : 0;
        ids[slot] = sessionId;
        times[slot] = activeMs;
        if (size > ids.length * 3L / 4) {
            grow();
        }
    }

    void remove(long sessionId) {
        int gap = slotOf(sessionId);
        if (times[gap] == FREE) {
            return;
        }
        size--;
        int mask = ids.length - 1;
        for (int next = (gap + 1) & mask; times[next] != FREE; next = (next + 1) & mask) {
            // Move the entry into the gap if a lookup for it would otherwise stop at the gap.
            if (((next - firstSlotOf(ids[next])) & mask) >= ((next - gap) & mask)) {
                ids[gap] = ids[next];
                times[gap] = times[next];
                gap = next;
            }
        }
        times[gap] = FREE;
    }

    public void forEach(Visitor visitor) {
        visit(ids, times, visitor);
    }

    private static void visit(long[] ids, long[] times, Visitor visitor) {
        for (int slot = 0; slot < ids.length; slot++) {
            if (times[slot] != FREE) {
                visitor.accept(ids[slot], times[slot]);
            }
        }
    }

    public int size() {
        return size;
    }

    private void grow() {
        long[] formerIds = ids;
        long[] formerTimes = times;
        ids = new long[2 * formerIds.length];
        times = new long[ids.length];
        Arrays.fill(times, FREE);
        size = 0;
        visit(formerIds, formerTimes, this::put);
    }

    private int slotOf(long sessionId) {
        int slot = firstSlotOf(sessionId);
        while (times[slot] != FREE && ids[slot] != sessionId) {
            slot = (slot + 1) & (ids.length - 1);
        }
        return slot;
    }

    /** Each table size uses a different hash order. Otherwise copying a large map into a growing one would take quadratic time. */
    private int firstSlotOf(long sessionId) {
        long mixed = (sessionId + ids.length * GOLDEN_RATIO) * GOLDEN_RATIO;
        return (int) (((mixed ^ (mixed >>> 32)) * GOLDEN_RATIO) >>> 32) & (ids.length - 1);
    }
}
