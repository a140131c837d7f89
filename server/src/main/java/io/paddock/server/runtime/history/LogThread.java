package io.paddock.server.runtime.history;

import io.paddock.server.metrics.Counters;
import io.paddock.server.metrics.Metric;
import io.paddock.server.runtime.threads.FailureHandler;
import io.paddock.server.runtime.threads.Mailbox;
import io.paddock.server.storage.io.StorageFailure;
import io.paddock.server.storage.log.TxnLog;
import io.paddock.server.zab.Proposal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * The thread that owns the transaction log: it writes what has been handed to it, a batch at a time, forces that once, and says what
 * is on disk. While one force runs the next batch gathers; a quiet log delays nobody, but for a slow disk's {@link Linger}.
 */
public final class LogThread implements Runnable {

    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Ends a batch if the force before it took less than a millisecond. Such a disk gains little by larger ones, and they would move all
     * requests as one crowd, for which loops, replica and disk work in turn instead of side by side.
     */
    static final long QUICK_BATCH_BYTES = 1 << 20;

    /** Ends it otherwise. Only by a force does the replica learn that a disk with a backlog gets on. */
    private static final long SLOW_BATCH_BYTES = 32 << 20;

    private record Batch(List<Proposal> proposals, long postedNanos) {}

    /** Something else that is done to the files, in its turn. */
    @FunctionalInterface
    interface Task {

        /**
         * Answers with the log that goes on: the same, or another if it has closed the same.
         *
         * @param log all that was appended is on disk
         */
        TxnLog run(TxnLog log) throws IOException;
    }

    private final Mailbox<Object> mailbox = new Mailbox<>();

    private final Linger linger = new Linger();
    private final Thread thread;
    private TxnLog log;
    private final SnapshotSchedule snapshots;
    private final LongConsumer onSynced;
    private final FailureHandler onFailure;
    private volatile int batchMax;
    private boolean diskIsQuick = true;

    private final Counters counters;
    private volatile boolean stopping;

    /** @param counters of this thread */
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

    public void start() {
        thread.start();
    }

    /** Takes ownership of the list. */
    public void append(List<Proposal> proposals) {
        mailbox.post(new Batch(proposals, System.nanoTime()));
    }

    /** Behind everything that was handed over before; that is forced first. */
    void carryOutLater(Task task) {
        mailbox.post(task);
    }

    public long busyNanos() {
        return mailbox.busyNanos();
    }

    /** Ends when all that was handed over is on disk. False if that takes too long: it may still write. */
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
                batch();
            }
            log.close();
        } catch (RuntimeException | Error cause) {
            onFailure.failed(thread.getName(), cause);
        }
    }

    private void batch() {
        long startNanos = System.nanoTime();
        long oldestNanos = startNanos;
        int appended = 0;
        long bytes = 0;
        Task task = null;
        Object entry = mailbox.poll();
        while (entry != null) {
            if (entry instanceof Task found) {
                task = found;
                break;
            }
            Batch batch = (Batch) entry;
            counters.record(Metric.SYNC_PROCESSOR_QUEUE_TIME_MS, ms(startNanos - batch.postedNanos));
            oldestNanos = Math.min(oldestNanos, batch.postedNanos);
            for (Proposal proposal : batch.proposals) {
                log.append(proposal.zxid(), proposal.payload());
                appended++;
                bytes += proposal.bytes();
            }
            linger.onAppended(batch.proposals.size(), batch.postedNanos);
            if ((0 < batchMax && batchMax <= appended)
                    || bytes >= (diskIsQuick ? QUICK_BATCH_BYTES : SLOW_BATCH_BYTES)) {
                break;
            }
            entry = pollOrLinger();
        }
        if (appended > 0) {
            long flushNanos = System.nanoTime();
            log.force();
            long forcedNanos = System.nanoTime();
            diskIsQuick = ms(forcedNanos - flushNanos) == 0;
            linger.onForced(appended, forcedNanos - flushNanos, forcedNanos);
            measure(appended, oldestNanos, startNanos, flushNanos); // First: this thread may go on to apply them.
            onSynced.accept(log.forcedZxid());
            rollIfDue();
        }
        if (task != null) {
            carryOut(task);
        } else if (!stopping && mailbox.isEmpty()) {
            mailbox.await(IDLE_NANOS);
        }
    }

    private Object pollOrLinger() {
        Object entry = mailbox.poll();
        while (entry == null && !stopping) {
            long nanos = linger.nanosLeft(System.nanoTime());
            if (nanos <= 0) {
                break;
            }
            mailbox.await(nanos);
            entry = mailbox.poll();
        }
        return entry;
    }

    private void rollIfDue() {
        if (snapshots.isDue(log.recordsSinceRoll(), log.bytesSinceRoll())) {
            log.roll();
            snapshots.onRolled(log.wantsUncached());
        }
    }

    private void carryOut(Task task) {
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

    private void measure(int appended, long oldestNanos, long startNanos, long flushNanos) {
        long endNanos = System.nanoTime();
        counters.add(Metric.SYNC_PROCESSOR_REQUEST_QUEUED, appended);
        counters.record(Metric.SYNC_PROCESSOR_QUEUE_SIZE, appended);
        counters.record(Metric.SYNC_PROCESSOR_QUEUE_FLUSH_TIME_MS, ms(endNanos - flushNanos));
        counters.record(Metric.SYNC_PROCESSOR_QUEUE_AND_FLUSH_TIME_MS, ms(endNanos - oldestNanos));
        counters.record(Metric.SYNC_PROCESS_TIME, ms(endNanos - startNanos));
    }

    private static long ms(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    /** So many transactions end a batch from now on; 0: none do. Any thread. */
    public void limitBatches(int txnsMax) {
        batchMax = txnsMax;
    }
}
