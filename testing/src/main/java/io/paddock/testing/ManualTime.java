package io.paddock.testing;

import io.paddock.server.replica.Replica;
import io.paddock.server.runtime.machine.ServerClock;
import io.paddock.server.runtime.threads.ReplicaThread;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A clock that only a test advances. It advances one tick at a time. The work that is due at a tick, such as expiring sessions, is
 * committed and applied before the next tick. So events happen in time order, and in the same order in every run.
 *
 * <p>Any thread may read the clock. One caller at a time advances it, on the replica thread of the server that expires sessions.
 */
final class ManualTime implements ServerClock {

    private static final long START_MS = 1_000_000;
    private static final long TIMEOUT_S = 30;

    private final long wallOffsetMs = System.currentTimeMillis() - START_MS;
    private volatile long nowMs = START_MS;

    @Override
    public long nowMs(long machineNanos) {
        return nowMs;
    }

    @Override
    public long wallMs() {
        return nowMs + wallOffsetMs;
    }

    /**
     * Advances the clock, and returns when all work that became due is done.
     *
     * @param leader the standalone server or the leader
     * @param liveSessions the sessions to keep alive, as if their clients kept sending heartbeats
     */
    synchronized void pass(Duration duration, TestServer leader, Collection<Long> liveSessions) {
        long endMs = Math.addExact(nowMs, duration.toMillis());
        int tickMs = leader.parts().config().sessions().tickMs();
        ReplicaThread thread = leader.parts().replicaThread();
        while (nowMs < endMs) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            thread.post(() -> {
                Replica replica = thread.replica();
                while (nowMs < endMs && isIdle(replica) && !isRealTickDue(thread)) {
                    moveTo(Math.min(endMs, (Math.floorDiv(nowMs, tickMs) + 1) * tickMs), replica, liveSessions);
                }
                done.complete(true);
            });
            await(done);
            settle(thread);
        }
    }

    private void moveTo(long newNowMs, Replica replica, Collection<Long> liveSessions) {
        nowMs = newNowMs;
        replica.at(realMs(), nowMs, wallMs());
        for (long session : liveSessions) {
            replica.clients().onTouched(session, nowMs);
        }
        replica.onTick();
    }

    /** A leader sends its heartbeats only at the end of a step. Its followers would replace it if one step advanced the clock for too long. */
    private static boolean isRealTickDue(ReplicaThread thread) {
        return realMs() >= thread.driver().nextTickMs();
    }

    private static long realMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private static boolean isIdle(Replica replica) {
        return replica.outstanding() == 0 && !replica.hasNews();
    }

    /** Returns when all earlier proposals are committed and applied. */
    static void settle(ReplicaThread thread) {
        while (!await(thread.ask(ManualTime::isIdle))) {
            Thread.onSpinWait();
        }
    }

    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the server", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("The server did not answer within " + TIMEOUT_S + " s", e);
        }
    }
}
