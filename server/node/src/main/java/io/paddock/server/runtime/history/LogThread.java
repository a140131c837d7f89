package io.paddock.server.runtime.history;

import io.paddock.common.wire.WireOutput;
import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.runtime.threads.FailureHandler;
import io.paddock.server.runtime.threads.Mailbox;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.GroupCommit;
import io.paddock.server.storage.log.LogFormat;
import io.paddock.server.storage.log.LogTask;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.storage.snapshot.SnapshotSchedule;
import io.paddock.server.zab.wire.Proposal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Owns the transaction log. It appends the queued proposals, fsyncs them together when {@link GroupCommit} decides to, and reports the
 * highest durable zxid. The next batch accumulates in the queue during the fsync.
 */
public final class LogThread implements Runnable {

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A longer transaction gets its own array, so that this thread does not keep megabytes of the heap. */
    private static final int REUSED_BYTES_MAX = 128 << 10;

    private record Submission(List<Proposal> proposals, long submittedNanos) {}

    /** Runs between two batches, and whenever the idle log thread wakes. */
    @FunctionalInterface
    interface Watcher {

        /**
         * Returns how long the log thread may sleep, in ns.
         *
         * @param log the log, with all of its records fsynced
         * @param appendedBytes the length of all records that the log thread has appended
         * @param afterTask true if the log thread has just run a {@link LogTask}
         */
        long betweenBatches(TxnLog log, long appendedBytes, boolean afterTask) throws InterruptedException;
    }

    /** Holds each {@link Submission} and {@link LogTask}, in order. */
    private final Mailbox<Object> mailbox = new Mailbox<>();

    /** The reusable buffer into which each {@link Proposal#forLogOnly} proposal is serialized for the log. */
    private final WireOutput reused = new WireOutput();

    private final GroupCommit groupCommit = new GroupCommit();
    private final Thread thread;
    private TxnLog log;
    private final SnapshotSchedule snapshots;
    private final LongConsumer onSynced;
    private final FailureHandler onFailure;
    private volatile int batchMax;
    private final Counters counters;
    private volatile boolean stopping;

    /** How long the current batch has waited for more transactions. */
    private long delayNanos;

    /** The length of all records that this thread has appended. */
    private long appendedBytes;

    private Watcher watcher = (current, bytes, afterTask) -> IDLE_NANOS;

    /** Creates the thread without starting it. Only the log thread may write to {@code counters}. */
    public LogThread(
            TxnLog log,
            SnapshotSchedule snapshots,
            int batchMax,
            LongConsumer onSynced,
            FailureHandler onFailure,
            Counters counters) {
        this.log = log;
        this.snapshots = snapshots;
        this.batchMax = batchMax;
        this.onSynced = onSynced;
        this.onFailure = onFailure;
        this.counters = counters;
        this.thread = new Thread(this, "paddock-log");
    }

    /** Call before the start. */
    void setWatcher(Watcher newWatcher) {
        watcher = newWatcher;
    }

    public void start() {
        thread.start();
    }

    /** Queues the proposals for the log, and takes ownership of the list. */
    public void append(List<Proposal> proposals) {
        mailbox.post(new Submission(proposals, System.nanoTime()));
    }

    /** Runs the task after all earlier proposals are fsynced and reported. */
    void runLater(LogTask task) {
        mailbox.post(task);
    }

    /** Runs the action on the log thread, before the proposals of any later {@link #append} are written. */
    public void execute(Runnable action) {
        runLater(current -> {
            action.run();
            return current;
        });
    }

    public long busyNanos() {
        return mailbox.busyNanos();
    }

    /** Waits until all queued proposals are durable. Returns false on timeout; the thread may then still write. */
    public boolean stop() throws InterruptedException {
        stopping = true;
        append(List.of());
        thread.join(TimeUnit.SECONDS.toMillis(10));
        return !thread.isAlive();
    }

    @Override
    public void run() {
        mailbox.own();
        try {
            while (!stopping || !mailbox.isEmpty()) {
                runBatch();
            }
            log.close();
        } catch (InterruptedException | RuntimeException | Error cause) {
            onFailure.failed(thread.getName(), cause);
        }
    }

    private void runBatch() throws InterruptedException {
        long startNanos = System.nanoTime();
        long oldestNanos = startNanos;
        delayNanos = 0;
        Object entry = mailbox.poll();
        while (entry instanceof Submission submission) {
            counters.record(Metric.SYNC_PROCESSOR_QUEUE_TIME_MS, ms(startNanos - submission.submittedNanos()));
            oldestNanos = Math.min(oldestNanos, submission.submittedNanos());
            appendToLog(submission);
            entry = groupCommit.isFull(batchMax) ? null : pollOrWait();
        }
        boolean logged = groupCommit.txns() > 0;
        if (logged) {
            fsync(oldestNanos, startNanos);
            onSynced.accept(log.forcedZxid());
        }
        long markDueMs = log.updateMark(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        snapshots.step(TimeUnit.NANOSECONDS.toMillis(startNanos), appendedBytes);
        if (logged) {
            rollIfDue();
        }
        if (entry instanceof LogTask task) {
            runTask(task);
        }
        long idleNanos = stopping ? 0 : watcher.betweenBatches(log, appendedBytes, entry instanceof LogTask);
        if (!stopping && mailbox.isEmpty()) {
            mailbox.await(Math.min(idleNanos, TimeUnit.MILLISECONDS.toNanos(markDueMs)));
        }
    }

    private void appendToLog(Submission submission) {
        long bytes = 0;
        for (Proposal proposal : submission.proposals()) {
            bytes += appendToLog(proposal);
        }
        appendedBytes += bytes + (long) submission.proposals().size() * LogFormat.FRAME_BYTES;
        groupCommit.onAppended(submission.proposals().size(), bytes, submission.submittedNanos());
    }

    /** Returns the length of the payload. */
    private int appendToLog(Proposal proposal) {
        if (proposal.encoded() != null || proposal.bytes() > REUSED_BYTES_MAX) {
            byte[] payload = proposal.payload();
            log.append(proposal.zxid(), payload);
            return payload.length;
        }
        reused.clear();
        proposal.txn().write(reused);
        log.append(proposal.zxid(), reused.array(), reused.size());
        return reused.size();
    }

    /** Returns the next entry, or null when it is time to fsync. */
    private Object pollOrWait() {
        Object entry = mailbox.poll();
        while (entry == null && !stopping) {
            long nowNanos = System.nanoTime();
            long nanos = groupCommit.nanosLeft(nowNanos);
            if (nanos <= 0) {
                break;
            }
            mailbox.await(nanos);
            delayNanos += System.nanoTime() - nowNanos;
            entry = mailbox.poll();
        }
        return entry;
    }

    private void fsync(long oldestNanos, long startNanos) {
        long flushNanos = System.nanoTime();
        log.force();
        long endNanos = System.nanoTime();
        counters.add(Metric.SYNC_PROCESSOR_REQUEST_QUEUED, groupCommit.txns());
        counters.record(Metric.SYNC_PROCESSOR_QUEUE_SIZE, groupCommit.txns());
        counters.record(Metric.SYNC_PROCESSOR_QUEUE_FLUSH_TIME_MS, ms(endNanos - flushNanos));
        counters.record(Metric.SYNC_PROCESSOR_QUEUE_AND_FLUSH_TIME_MS, ms(endNanos - oldestNanos));
        counters.record(Metric.SYNC_PROCESS_TIME, ms(endNanos - startNanos));
        if (delayNanos > 0) {
            counters.record(Metric.GROUP_COMMIT_DELAY_US, TimeUnit.NANOSECONDS.toMicros(delayNanos));
        }
        groupCommit.onForced(endNanos - flushNanos, endNanos);
    }

    private void rollIfDue() {
        if (snapshots.isDue(log.recordsSinceRoll(), log.bytesSinceRoll())) {
            if (snapshots.tryEndFile(log.lastZxid())) {
                log.roll();
            } else {
                log.skipRoll();
            }
            snapshots.onRolled();
        }
    }

    private void runTask(LogTask task) {
        try {
            log = task.run(log);
        } catch (IOException e) {
            throw new StorageFailure(
                    "Cannot update this server's data files as the leader requested: " + e.getMessage()
                            + ".\n"
                            + "  This server has not acknowledged the update. Check the disk, its free space and the"
                            + " file permissions, then restart the server.",
                    e);
        }
    }

    private static long ms(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    /** Sets the maximum number of transactions per batch; 0 is no limit. Any thread may call this. */
    public void limitBatches(int txnsMax) {
        batchMax = txnsMax;
    }
}
