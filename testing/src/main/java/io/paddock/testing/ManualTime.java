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
 * A clock that only a test advances. It advances one tick at a time. The work that is due at a tick is on disk and
 * visible before the next tick, so events happen in time order, and in the same order in every run.
 *
 * <p>Any thread may read the clock. One caller at a time advances it, on the replica thread of the server that expires
 * sessions.
 */
final class ManualTime implements ServerClock {

    private static final long START_MS = 1_000_000;
    private static final long ANSWER_S_MAX = 30;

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
     * Returns when all that became due has happened.
     *
     * @param decider alone, or the leader
     * @param heard sessions whose clients would have been heard all the time
     */
    synchronized void pass(Duration duration, TestServer decider, Collection<Long> heard) {
        long endMs = Math.addExact(nowMs, duration.toMillis());
        int tickMs = decider.inside().config().sessions().tickMs();
        ReplicaThread thread = decider.inside().replicaThread();
        while (nowMs < endMs) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            thread.post(() -> {
                Replica replica = thread.replica();
                while (nowMs < endMs && isQuiet(replica)) {
                    moveTo(Math.min(endMs, (Math.floorDiv(nowMs, tickMs) + 1) * tickMs), replica, heard);
                }
                done.complete(true);
            });
            await(done);
            settle(thread);
        }
    }

    private void moveTo(long newNowMs, Replica replica, Collection<Long> heard) {
        nowMs = newNowMs;
        replica.at(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), nowMs, wallMs());
        for (long session : heard) {
            replica.clients().onTouched(session, nowMs);
        }
        replica.onTick();
    }

    private static boolean isQuiet(Replica replica) {
        return replica.outstanding() == 0 && !replica.hasNews();
    }

    /** Returns when all that was decided before is committed and applied. */
    static void settle(ReplicaThread thread) {
        while (!await(thread.ask(ManualTime::isQuiet))) {
            Thread.onSpinWait();
        }
    }

    static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get(ANSWER_S_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the server", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("The server did not answer within " + ANSWER_S_MAX + " s", e);
        }
    }
}
