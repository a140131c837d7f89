package io.paddock.server.zab.peer;

import io.paddock.server.space.Capacity;
import io.paddock.server.space.LogLimit;

/** What this server can store. Its roles report it to the leader. Owned by the replica thread. */
public final class OwnCapacity {

    private Capacity capacity = Capacity.UNLIMITED;
    private LogLimit log = LogLimit.NONE;

    public Capacity get() {
        return capacity;
    }

    public void set(Capacity next) {
        capacity = next;
    }

    public LogLimit log() {
        return log;
    }

    public void limitLog(LogLimit limit) {
        log = limit;
    }
}
