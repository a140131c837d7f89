package io.paddock.server.peerport.quorum;

import io.paddock.server.peerport.transport.HelperThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The thread pools that transfer snapshots and old transactions between connections and the disk. A transfer waits if no thread is
 * free. Thread-safe.
 *
 * <p>There can be hundreds of observers, on slow networks. So voters never queue behind observers, and an observer that needs only a
 * part of the log never queues behind observers that need a snapshot.
 */
public final class CatchUpHelpers {

    /**
     * The executors for one kind of learner.
     *
     * @param logs searches the log for the transactions that the learner is missing, and sends them
     * @param searches one permit per search. A search occupies a core and has a deadline, which all searches would miss
     *     if they ran at once
     * @param trees sends a snapshot if the log cannot be used
     */
    record Lane(Executor logs, Semaphore searches, Executor trees) {}

    private static final String NAME = "paddock-peer-snapshot";

    private static final int VOTER_THREADS = 8;
    private static final int SEARCHES_MAX = 8;

    // ZooKeeper 3.9's defaults, which apply until the configured limits are set.
    private static final int OBSERVER_TREES = 10;
    private static final int OBSERVER_LOGS = 100;

    private final ThreadPoolExecutor voterPool = HelperThreads.pool(NAME, VOTER_THREADS);
    private final ThreadPoolExecutor observerLogs = HelperThreads.pool(NAME, OBSERVER_LOGS);
    private final ThreadPoolExecutor observerTrees = HelperThreads.pool(NAME, OBSERVER_TREES);

    private final Lane voters = new Lane(voterPool, new Semaphore(VOTER_THREADS), Runnable::run);
    private final Lane observers = new Lane(observerLogs, new Semaphore(SEARCHES_MAX, true), observerTrees);
    private final long sendersMax;

    /** @param observerBytesMax limits the bytes in flight to observers, separately for each of their two pools */
    public CatchUpHelpers(long observerBytesMax) {
        sendersMax = Math.max(1, observerBytesMax / SnapshotSending.BYTES_UNDER_WAY_MAX);
        limitObservers(OBSERVER_TREES, OBSERVER_LOGS);
    }

    Lane sendingTo(boolean observer) {
        return observer ? observers : voters;
    }

    ThreadPoolExecutor receiving() {
        return voterPool;
    }

    public void limitObservers(int treesMax, int logsMax) {
        HelperThreads.resize(observerTrees, (int) Math.min(treesMax, sendersMax));
        HelperThreads.resize(observerLogs, (int) Math.min(logsMax, sendersMax));
    }

    public void close() {
        voterPool.shutdownNow();
        observerLogs.shutdownNow();
        observerTrees.shutdownNow();
    }
}
