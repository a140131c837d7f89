package io.paddock.server.peerport.quorum;

import io.paddock.server.peerport.transport.HelperThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The thread pools for synchronizing learners with their leader. The threads send and receive snapshots, and send old transactions from the
 * log. A transfer waits if no thread is free. Thread-safe.
 *
 * <p>There can be hundreds of observers, on slow networks. So voters never queue behind observers, and an observer that needs only a
 * part of the log never queues behind observers that need a snapshot.
 */
public final class CatchUpHelpers {

    /**
     * The executors for one kind of learner.
     *
     * @param logs searches the log for the transactions that the learner is missing, and sends them
     * @param searches limits the number of concurrent log searches. Each search occupies a core and has a deadline, so all searches would
     *     miss their deadlines if they ran at once
     * @param trees sends a snapshot if the log cannot be used
     */
    record Lane(Executor logs, Semaphore searches, Executor trees) {}

    private static final String NAME = "paddock-peer-snapshot";

    private static final int VOTER_THREADS = 8;
    private static final int SEARCHES_MAX = 8;

    // ZooKeeper 3.9's defaults, which apply until the configured limits are set.
    private static final int OBSERVER_SNAPSHOT_SYNCS = 10;
    private static final int OBSERVER_DIFF_SYNCS = 100;

    private final ThreadPoolExecutor voterPool = HelperThreads.pool(NAME, VOTER_THREADS);
    private final ThreadPoolExecutor observerDiffPool = HelperThreads.pool(NAME, OBSERVER_DIFF_SYNCS);
    private final ThreadPoolExecutor observerSnapshotPool = HelperThreads.pool(NAME, OBSERVER_SNAPSHOT_SYNCS);

    private final Lane voters = new Lane(voterPool, new Semaphore(VOTER_THREADS), Runnable::run);
    private final Lane observers = new Lane(observerDiffPool, new Semaphore(SEARCHES_MAX, true), observerSnapshotPool);
    private final long sendersMax;

    /** @param observerBytesMax limits the bytes in flight to observers, separately for snapshots and for transactions from the log */
    public CatchUpHelpers(long observerBytesMax) {
        sendersMax = Math.max(1, observerBytesMax / SnapshotSending.BYTES_UNDER_WAY_MAX);
        limitObservers(OBSERVER_SNAPSHOT_SYNCS, OBSERVER_DIFF_SYNCS);
    }

    Lane sendingTo(boolean observer) {
        return observer ? observers : voters;
    }

    ThreadPoolExecutor receiving() {
        return voterPool;
    }

    public void limitObservers(int snapshotSyncsMax, int diffSyncsMax) {
        HelperThreads.resize(observerSnapshotPool, (int) Math.min(snapshotSyncsMax, sendersMax));
        HelperThreads.resize(observerDiffPool, (int) Math.min(diffSyncsMax, sendersMax));
    }

    public void close() {
        voterPool.shutdownNow();
        observerDiffPool.shutdownNow();
        observerSnapshotPool.shutdownNow();
    }
}
