package io.paddock.server.runtime.threads;

import io.paddock.server.peerport.transport.PeerLoop;
import java.util.concurrent.locks.LockSupport;

/** Waits in the {@link PeerLoop}, so that the thread also handles network events from other servers. */
final class PeerLoopWait implements WaitStrategy {

    private static final long CLOSED_NANOS_MAX = 1_000_000;

    private final PeerLoop loop;

    PeerLoopWait(PeerLoop loop) {
        this.loop = loop;
    }

    @Override
    public void settle() {
        loop.runTasks();
    }

    @Override
    public long await(long nanosMax) {
        if (loop.isClosed()) {
            LockSupport.parkNanos(this, Math.min(nanosMax, CLOSED_NANOS_MAX)); // A closed loop does not block.
            return 0;
        }
        return loop.run(nanosMax);
    }

    @Override
    public void wake() {
        loop.wake();
    }

    @Override
    public boolean isOver() {
        return loop.isClosed();
    }
}
