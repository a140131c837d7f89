package io.paddock.server.zab.peer;

import io.paddock.server.space.Capacity;
import io.paddock.server.space.LogLimit;

/** This server's storage capacity, which its roles report to the leader. Owned by the replica thread. */
public final class OwnCapacity {

    /**
     * The window is the number of bytes that the disk can accept before the next acknowledgement. A window of this size or more counts as
     * unlimited, because such a disk is in no danger of filling up.
     */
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
     * Sets the number of bytes that the disk can accept before the next acknowledgement. The value is rounded down to a power of two, so
     * that it rarely changes and rarely needs to be reported to the leader.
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
