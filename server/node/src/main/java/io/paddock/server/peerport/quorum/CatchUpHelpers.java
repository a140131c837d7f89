package io.paddock.server.peerport.quorum;

import io.paddock.server.peerport.transport.HelperThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The threads that pass snapshots and old transactions between links and the disk. Who finds none waits for one. Any thread.
 *
 * <p>Observers may come by the hundred and on slow lines. So a quorum does not wait behind them, nor does one that lacks a part of the log
 * wait behind those that are sent the tree.
 */
public final class CatchUpHelpers {

    /**
     * Where one kind of learner is served.
     *
     * @param logs looks whether the log has what it lacks, and sends that
     * @param searches a permit for each that looks. That takes a core and has a deadline: if all looked at once, none would meet it
     * @param trees sends the tree otherwise
     */
    record Lane(Executor logs, Semaphore searches, Executor trees) {}

    private static final String NAME = "paddock-peer-snapshot";

    private static final int VOTER_THREADS = 8;
    private static final int SEARCHES_MAX = 8;

    // Until the configuration says otherwise: the defaults of release 3.9.
    private static final int OBSERVER_TREES = 10;
    private static final int OBSERVER_LOGS = 100;

    private final ThreadPoolExecutor ofVoters = HelperThreads.pool(NAME, VOTER_THREADS);
    private final ThreadPoolExecutor observerLogs = HelperThreads.pool(NAME, OBSERVER_LOGS);
    private final ThreadPoolExecutor observerTrees = HelperThreads.pool(NAME, OBSERVER_TREES);

    private final Lane voters = new Lane(ofVoters, new Semaphore(VOTER_THREADS), Runnable::run);
    private final Lane observers = new Lane(observerLogs, new Semaphore(SEARCHES_MAX, true), observerTrees);
    private final long sendersMax;

    /** The limit applies to the chunks in flight to observers, in each of the two pools. */
    public CatchUpHelpers(long observerBytesMax) {
        sendersMax = Math.max(1, observerBytesMax / SnapshotSending.BYTES_UNDER_WAY_MAX);
        limitObservers(OBSERVER_TREES, OBSERVER_LOGS);
    }

    Lane sendingTo(boolean observer) {
        return observer ? observers : voters;
    }

    ThreadPoolExecutor receiving() {
        return ofVoters;
    }

    public void limitObservers(int treesMax, int logsMax) {
        HelperThreads.resize(observerTrees, (int) Math.min(treesMax, sendersMax));
        HelperThreads.resize(observerLogs, (int) Math.min(logsMax, sendersMax));
    }

    public void close() {
        ofVoters.shutdownNow();
        observerLogs.shutdownNow();
        observerTrees.shutdownNow();
    }
}
