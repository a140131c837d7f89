package io.paddock.server.runtime.clients;

import io.paddock.server.session.SpareRoom;
import java.util.concurrent.atomic.AtomicInteger;

/** That of the loops of one term. */
final class SharedRoom implements SpareRoom {

    private final AtomicInteger left;

    SharedRoom(int requests) {
        left = new AtomicInteger(requests);
    }

    @Override
    public int borrow(int requests) {
        return left.get() == 0 ? 0 : Math.min(requests, left.getAndUpdate(had -> Math.max(0, had - requests)));
    }

    @Override
    public void giveBack(int requests) {
        left.addAndGet(requests);
    }
}
