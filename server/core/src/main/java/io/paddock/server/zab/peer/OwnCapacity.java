package io.paddock.server.zab.peer;

import io.paddock.server.space.Capacity;
import io.paddock.server.space.LogLimit;

/** This server's storage capacity, which its roles report to the leader. Owned by the replica thread. */
public final class OwnCapacity {

    /** A window of this size or more counts as unlimited, because such a disk needs no protection. */
    private static final long WINDOW_BYTES_MAX = 128 << 20;

    private Capacity capacity = Capacity.UNLIMITED;
    private LogLimit log = LogLimit.NONE;

    public Capacity get() {
        return capacity;
    }

    public void set(Capacity next) {
        capacity = next;
    }

    /**
     * Sets how much the disk can take before the next acknowledgement. Rounds down to a power of two, so that few measurements cause a
     * report.
     */
    public void setWindow(long bytes) {
        long windowBytes = bytes < WINDOW_BYTES_MAX ? Long.highestOneBit(bytes) : Capacity.NO_LIMIT;
        capacity = new Capacity(capacity.treeBytes(), capacity.disk(), windowBytes);
    }

    public LogLimit log() {
        return log;
    }

    public void limitLog(LogLimit limit) {
        log = limit;
    }
}
