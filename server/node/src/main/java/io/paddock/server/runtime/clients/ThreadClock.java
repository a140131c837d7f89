package io.paddock.server.runtime.clients;

import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.session.connection.ShardClock;

/** The clocks of the client loops. The monotonic one is that of the replica thread, so that their times compare. */
public final class ThreadClock implements ShardClock {

    private final ServerClock clock;

    public ThreadClock(ServerClock clock) {
        this.clock = clock;
    }

    @Override
    public long nowMs() {
        return clock.nowMs(System.nanoTime());
    }

    @Override
    public long nowMs(long nanos) {
        return clock.nowMs(nanos);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return clock.wallMs();
    }
}
