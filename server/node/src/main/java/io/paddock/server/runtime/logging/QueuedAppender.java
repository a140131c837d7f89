package io.paddock.server.runtime.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Runs an appender on a thread of its own. Logback's {@code AsyncAppender} is not suitable: it either blocks indefinitely or drops lines in
 * every burst, and it does not count dropped lines.
 *
 * <ul>
 *   <li>Lines of level INFO or above, other than audit lines, are rare. The caller waits briefly until such a line is written, so the line
 *       is not lost if the process is killed.
 *   <li>Debug lines can come faster than any appender writes them. Their caller waits only for space in the queue. If no space becomes free
 *       in time, such lines are dropped until half of the queue is free. The rare lines may use twice the queue's limit, so a flood of
 *       debug lines does not displace them.
 *   <li>The audit lines of requests are never dropped, and their caller never waits. Instead the server submits no further writes while
 *       {@link #isAuditBehind} is true. So the limits on requests in flight bound the memory of these lines.
 *   <li>The audit lines of ended sessions cannot be held back at their source. They have their own limit, and are dropped like debug lines.
 * </ul>
 *
 * <p>When the appender works again, it receives a line with the number of dropped lines. Thread-safe.
 */
public final class QueuedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    /**
     * A caller waits in time slices of this length, and measures its timeout by counting slices. So a pause of the whole process does not
     * look like a blocked appender.
     */
    private static final long SLICE_MS = 10;

    private static final int SLICES_FOR_WRITING = 3;
    private static final int SLICES_FOR_SPACE = 25;

    /** The estimated heap usage of a queued event without its text. {@link #THROWABLE_BYTES} is the estimate for a stack trace. */
    private static final int EVENT_BYTES = 300;

    private static final int THROWABLE_BYTES = 8 << 10;

    /** Writes wait from this delay on, although the queue has space. So a kill or a stop loses the lines of only this much time. */
    private static final long HOLD_DELAY_MS = 100;

    private static final long WARN_DELAY_MS = 1_000;

    /** The heap usage of the queued lines of one kind, and the lines of that kind that were dropped and not yet reported. */
    private static final class Backlog {
        private long bytes;
        private long dropped;
        private boolean dropping;
    }

    private record Job(Runnable write, Backlog backlog, long bytes, long queuedNanos) {
        Job(Runnable write, Backlog backlog, long bytes) {
            this(write, backlog, bytes, System.nanoTime());
        }
    }

    private final Appender<ILoggingEvent> target;
    private final Logger logger;
    private final long bytesMax;

    /** The pending jobs. This object is also the lock for all following fields. A job stays in the queue while it runs. */
    private final ArrayDeque<Job> queue = new ArrayDeque<>();

    private final Backlog ordinary = new Backlog();
    private final Backlog requestAudit = new Backlog();
    private final Backlog sessionEndAudit = new Backlog();
    private long jobsDone;

    /** True if a caller timed out waiting for its line. Other callers then do not wait until the queue has been emptied. */
    private boolean lagging;

    private boolean stopped;

    // The event loops read the following fields without the lock.
    /** The oldest job, or null if no audit line is queued. */
    private volatile Job aheadOfAudit;

    private volatile boolean auditFull;
    private final AtomicBoolean holdReported = new AtomicBoolean();

    QueuedAppender(LoggerContext loggers, Appender<ILoggingEvent> target, long bytesMax) {
        this.target = target;
        this.logger = loggers.getLogger(QueuedAppender.class);
        this.bytesMax = bytesMax;
        setContext(loggers);
        setName(target.getName());
    }

    public Appender<ILoggingEvent> target() {
        return target;
    }

    @Override
    public void start() {
        Thread writer = new Thread(this::writeJobs, "paddock-appender-" + getName());
        writer.setDaemon(true);
        writer.start();
        super.start();
    }

    /** Stops this appender. The writer thread stops the target appender after it has written the queued lines. */
    @Override
    public void stop() {
        super.stop();
        synchronized (queue) {
            if (stopped) {
                return;
            }
            stopped = true;
            add(new Job(target::stop, ordinary, 0));
        }
        flush(System.nanoTime() + LogQueues.FLUSH_NANOS);
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.getCallerData(); // Must be computed here, from the calling thread's stack.
        Runnable write = () -> target.doAppend(event);
        long bytes = prepare(event);
        if (event.getLoggerName().equals(DroppedLines.AUDIT_LOGGER)) {
            appendAudit(write, bytes);
        } else if (event.getLevel().isGreaterOrEqual(Level.INFO)) {
            addRare(new Job(write, ordinary, bytes));
        } else if (addFrequent(new Job(write, ordinary, bytes), bytesMax, DroppedLines.ORDINARY, 1)) {
            warnOfDrops("Debug lines");
        }
    }

    /** Queues an action that writes audit lines to the {@link #target}. The action keeps about {@code bytes} of heap in use. */
    public void appendAudit(Runnable write, long bytes) {
        synchronized (queue) {
            add(new Job(write, requestAudit, bytes));
        }
    }

    /** As {@link #appendAudit}, for the deletes of ephemeral znodes at the end of their session. These lines may be dropped. */
    public void appendSessionEndAudit(Runnable write, long bytes, int lines) {
        if (addFrequent(new Job(write, sessionEndAudit, bytes), 2 * bytesMax, DroppedLines.AUDIT, lines)) {
            warnOfDrops("Audit lines for the ephemeral znodes of ended sessions");
        }
    }

    /** Returns how long the oldest queued line has waited, or 0 if no audit line is queued or a reload has replaced this appender. */
    public long auditDelayMs() {
        Job oldest = aheadOfAudit;
        return oldest == null || !isStarted()
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - oldest.queuedNanos);
    }

    /** Returns true if new writes must wait for this appender. May log a warning, so do not call this under the tree lock. */
    public boolean isAuditBehind() {
        long delayMs = auditDelayMs();
        if (delayMs >= WARN_DELAY_MS && !holdReported.getAndSet(true)) {
            logger.warn(
                    "Log appender {} is blocked or too slow. The writes of this server's clients wait until it has"
                            + " written the queued audit lines. Check the appender's disk, or the program that reads its output",
                    getName());
        }
        return delayMs >= HOLD_DELAY_MS || (auditFull && isStarted());
    }

    /**
     * Prepares the event for another thread, and returns its approximate heap usage. The text counts twice, to cover the arguments
     * from which it was formatted.
     */
    private static long prepare(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        String text = event.getFormattedMessage();
        return EVENT_BYTES
                + (text == null ? 0 : 2L * text.length())
                + (event.getThrowableProxy() == null ? 0 : THROWABLE_BYTES);
    }

    private void addRare(Job job) {
        synchronized (queue) {
            if (ordinary.bytes > 2 * bytesMax) {
                drop(ordinary, DroppedLines.ORDINARY, 1);
                return;
            }
            add(job);
            long number = jobsDone + queue.size();
            if (!lagging && !await(() -> jobsDone >= number, SLICES_FOR_WRITING)) {
                lagging = true;
            }
        }
    }

    /** Queues or drops the job. Returns true if it is the first job of a series that is dropped. */
    private boolean addFrequent(Job job, long limit, DroppedLines kind, int lines) {
        Backlog backlog = job.backlog;
        synchronized (queue) {
            if (await(() -> backlog.dropping || backlog.bytes <= limit, SLICES_FOR_SPACE) && !backlog.dropping) {
                add(job);
                return false;
            }
            drop(backlog, kind, lines);
            boolean isFirst = !backlog.dropping;
            backlog.dropping = true;
            return isFirst;
        }
    }

    /** Other appenders may still work, and show the warning. */
    private void warnOfDrops(String lines) {
        logger.warn("Log appender {} is blocked or too slow. {} are dropped until it catches up", getName(), lines);
    }

    private void add(Job job) {
        queue.add(job);
        job.backlog.bytes += job.bytes;
        onQueueChanged();
    }

    private void onQueueChanged() {
        long auditBytes = requestAudit.bytes + sessionEndAudit.bytes;
        aheadOfAudit = auditBytes == 0 ? null : queue.peek();
        auditFull = auditBytes > bytesMax;
        if (auditBytes == 0) {
            holdReported.set(false);
        }
        queue.notifyAll();
    }

    private static void drop(Backlog backlog, DroppedLines kind, int lines) {
        kind.add(lines);
        backlog.dropped += lines;
    }

    /**
     * Waits for the condition. Returns false if it is still false after the given number of time slices. An interrupt does not end the
     * wait, and the thread keeps its interrupt status.
     */
    private boolean await(BooleanSupplier condition, long slices) {
        boolean interrupted = false;
        long sliceEndNanos = 0;
        for (long begun = 0; !condition.getAsBoolean(); ) {
            long nowNanos = System.nanoTime();
            if (begun == 0 || nowNanos - sliceEndNanos >= 0) {
                if (++begun > slices) {
                    break;
                }
                sliceEndNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(SLICE_MS);
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(queue, sliceEndNanos - nowNanos);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return condition.getAsBoolean();
    }

    void flush(long deadlineNanos) {
        synchronized (queue) {
            await(queue::isEmpty, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()) / SLICE_MS);
        }
    }

    private void writeJobs() {
        try {
            for (Job job = next(); job != null; job = next()) {
                try {
                    job.write.run();
                } catch (RuntimeException | Error failed) { // Logging is never fatal, and later lines may succeed.
                    addError("Appender [" + getName() + "] failed to append", failed);
                }
                onDone();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the next job. Returns null once this appender is stopped and the queue is empty. */
    private Job next() throws InterruptedException {
        synchronized (queue) {
            while (queue.isEmpty() && !stopped) {
                lagging = false;
                queue.wait();
            }
            return queue.peek();
        }
    }

    private void onDone() {
        synchronized (queue) {
            Job done = queue.remove();
            done.backlog.bytes -= done.bytes;
            jobsDone++;
            if (done.backlog.dropped > 0 && done.backlog.bytes <= bytesMax / 2) {
                ILoggingEvent report = report(done.backlog);
                add(new Job(() -> target.doAppend(report), ordinary, 0));
                done.backlog.dropped = 0;
                done.backlog.dropping = false;
            }
            onQueueChanged();
        }
    }

    private ILoggingEvent report(Backlog backlog) {
        long droppedAudit = backlog.equals(ordinary) ? 0 : backlog.dropped;
        LoggingEvent report = new LoggingEvent(
                Logger.FQCN,
                logger,
                droppedAudit > 0 ? Level.ERROR : Level.WARN,
                "Dropped {} audit lines and {} other lines, because log appender {} was blocked or too slow",
                null,
                new Object[] {droppedAudit, backlog.dropped - droppedAudit, getName()});
        report.setCallerData(new Throwable().getStackTrace());
        return report;
    }
}
