package io.paddock.benchmarks.sessions;

import io.paddock.testsupport.Op;
import io.paddock.testsupport.RawClient;
import io.paddock.testsupport.Requests;
import io.paddock.testsupport.TestEnsemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;

/**
 * Pauses each leader until it is replaced, and measures how long dead clients keep their locks. Owned by the ensemble's thread; the watchers' threads
 * add to {@link #freedMs}.
 */
final class RecurringFailovers {
    private static final int PERIOD_MS = 5_000;
    private static final int PERIODS = 12;

    /** Holders die only in the first periods, so that the failovers outlast every bound. */
    private static final int PERIODS_WITH_DEATHS = 3;

    private record Lock(String path, int timeoutMs, long diedMs) {}

    private record Failover(long startMs, long endMs) {
        long overlapMs(long fromMs, long toMs) {
            return Math.max(0, Math.min(endMs, toMs) - Math.max(startMs, fromMs));
        }
    }

    private final List<Lock> locks = new ArrayList<>();
    private final List<Failover> failovers = new ArrayList<>();
    private final Map<String, Long> freedMs = new ConcurrentHashMap<>();

    void run(TestEnsemble ensemble) throws Exception {
        List<ZooKeeper> watchers = new ArrayList<>();
        for (long sid : ensemble.sids()) { // A paused server notifies late, so the first notification counts.
            watchers.add(new ZooKeeper(ensemble.server(sid).connectString(), 40_000, event -> {
                if (event.getType() == EventType.NodeDeleted) {
                    freedMs.putIfAbsent(event.getPath(), nowMs());
                }
            }));
        }
        for (ZooKeeper watcher : watchers) {
            watcher.addWatch("/", AddWatchMode.PERSISTENT_RECURSIVE);
        }
        long startMs = nowMs();
        while (nowMs() - startMs < PERIODS * PERIOD_MS) {
            ensemble.awaitServing(Run.LIMIT);
            long leader = ensemble.awaitLeader(Run.LIMIT);
            if (failovers.size() < PERIODS_WITH_DEATHS) {
                abandonLocks(ensemble);
            }
            ensemble.server(leader).hang();
            long pausedMs = nowMs();
            Run.awaitSuccessor(ensemble, leader);
            failovers.add(new Failover(pausedMs, nowMs()));
            ensemble.server(leader).goOn();
            Thread.sleep(PERIOD_MS - (nowMs() - startMs) % PERIOD_MS);
        }
    }

    private void abandonLocks(TestEnsemble ensemble) throws Exception {
        for (int timeoutMs : IdleSessions.TIMEOUTS_MS) {
            String path = "/lock-" + locks.size();
            try (RawClient holder =
                    RawClient.session(ensemble.server(1 + locks.size() % 3).port(), timeoutMs)) {
                holder.ok(Op.CREATE, Requests.create(path, new byte[0], CreateMode.EPHEMERAL.toFlag()));
            }
            locks.add(new Lock(path, timeoutMs, nowMs()));
        }
    }

    /** Prints the figures. Returns whether each period had a failover, and each lock was freed within its bound. */
    boolean report() {
        System.out.printf(
                "%d failovers in %d periods, which took %s ms%n",
                failovers.size(),
                PERIODS,
                failovers.stream().map(each -> each.endMs - each.startMs).toList());
        boolean passed = failovers.size() == PERIODS;
        for (int timeoutMs : IdleSessions.TIMEOUTS_MS) {
            System.out.printf("  timeout %2d s, lock freed after (bound), in s:", timeoutMs / 1000);
            for (Lock lock : locks) {
                if (lock.timeoutMs == timeoutMs) {
                    passed &= report(lock);
                }
            }
            System.out.println();
        }
        return passed;
    }

    private boolean report(Lock lock) {
        Long endMs = freedMs.get(lock.path);
        if (endMs == null) {
            System.out.print("  NOT SEEN");
            return false;
        }
        long heldMs = endMs - lock.diedMs;
        long leaderlessMs = failovers.stream()
                .mapToLong(each -> each.overlapMs(lock.diedMs, endMs))
                .sum();
        long boundMs = lock.timeoutMs * 4L / 3 + leaderlessMs + Run.TICK_MS;
        System.out.printf("  %4.1f (%4.1f)%s", heldMs / 1e3, boundMs / 1e3, heldMs > boundMs ? " LATE" : "");
        return heldMs <= boundMs;
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
