package io.paddock.server.runtime.threads;

import java.util.concurrent.locks.LockSupport;

/** Waits by parking the thread. Suitable for a thread whose only source of work is its mailbox. */
final class ParkingWait implements WaitStrategy {

    private volatile Thread sleeper;

    @Override
    public void own() {
        sleeper = Thread.currentThread();
    }

    @Override
    public long await(long nanosMax) {
        if (nanosMax > 0) {
            LockSupport.parkNanos(this, nanosMax);
        }
        return 0;
    }

    @Override
    public void wake() {
        LockSupport.unpark(sleeper);
    }

    @Override
    public boolean isOver() {
        return true;
    }
}
