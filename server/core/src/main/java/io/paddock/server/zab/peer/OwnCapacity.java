package io.paddock.server.zab.peer;

import io.paddock.server.space.Capacity;

/** What this server can store. Its roles report it to the leader. Owned by the replica thread. */
public final class OwnCapacity {

    private Capacity capacity = Capacity.UNLIMITED;

    public Capacity get() {
        return capacity;
    }

    public void set(Capacity next) {
        capacity = next;
    }
}
