package io.paddock.server.runtime.monitoring;

import io.paddock.server.flow.MemoryBudget;
import io.paddock.server.runtime.threads.ReplicaThread;
import io.paddock.server.tree.Subtree;
import io.paddock.server.tree.TreeCapture;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the largest subtrees by walking a capture (a copy-on-write image) of the tree. Each walk runs on a new thread. Callers share a
 * recent result. Thread-safe.
 */
public final class LargestSubtrees {

    private static final long REUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The pause after a walk, as a multiple of its duration. However often callers ask, walks take at most 5 % of one core. */
    private static final int PAUSE_FACTOR = 19;

    private final ReplicaThread replicaThread;
    private final MemoryBudget memory;

    // The state of the latest walk. Guarded by this.
    private CompletableFuture<List<Subtree>> latest;
    private long startNanos;
    private long treeBytes;

    /** Written by the walking thread before it completes {@link #latest}. */
    private volatile long pauseEndNanos;

    public LargestSubtrees(ReplicaThread replicaThread, MemoryBudget memory) {
        this.replicaThread = replicaThread;
        this.memory = memory;
    }

    /**
     * Returns the largest subtrees, without blocking. The list is empty if the server is not serving, or if the tree changed so fast that
     * the capture exceeded its memory limit. If the server has stopped, the future never completes.
     */
    synchronized CompletableFuture<List<Subtree>> find() {
        long nowNanos = System.nanoTime();
        long bytesNow = replicaThread.space().treeBytes();
        if (latest == null || (latest.isDone() && nowNanos - pauseEndNanos >= 0 && isOutdated(nowNanos, bytesNow))) {
            startNanos = nowNanos;
            treeBytes = bytesNow;
            latest = replicaThread.captureIfShown().thenApplyAsync(this::walk, LargestSubtrees::startThread);
        }
        return latest.copy();
    }

    private boolean isOutdated(long nowNanos, long bytesNow) {
        return nowNanos - startNanos > REUSE_NANOS || Math.abs(bytesNow - treeBytes) > treeBytes / 50;
    }

    private static void startThread(Runnable walk) {
        Thread thread = new Thread(walk, "paddock-subtrees");
        thread.setDaemon(true);
        thread.start();
    }

    /** @param capture null if the server is not serving */
    private List<Subtree> walk(TreeCapture capture) {
        long fromNanos = System.nanoTime();
        try (capture) {
            if (capture == null) {
                return List.of();
            }
            // Unlike a snapshot, this walk is optional. It leaves the rest of the free heap to a snapshot that runs at
            // the same time.
            capture.readOnce(0, memory.snapshotCopyBytes());
            return capture.largestSubtrees();
        } catch (TreeCapture.Outgrown changedTooFast) {
            return List.of();
        } finally {
            long nowNanos = System.nanoTime();
            pauseEndNanos = nowNanos + PAUSE_FACTOR * (nowNanos - fromNanos);
        }
    }
}
