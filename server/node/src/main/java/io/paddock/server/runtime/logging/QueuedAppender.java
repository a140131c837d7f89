package io.paddock.server.runtime.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs an appender on a thread of its own. Logback's {@code AsyncAppender} is not suitable: it either blocks indefinitely or drops lines in
 * every burst, and it does not count dropped lines.
 *
 * <ul>
 *   <li>Lines of level INFO or above, other than audit lines, are rare. The caller waits briefly until such a line is written, so the line
 *       is not lost if the process is killed.
 *   <li>Audit and debug lines can come faster than any appender writes them. Their caller waits only for space in the queue. If no space
 *       becomes free in time, such lines are dropped until half of the queue is free. The rare lines may use twice the queue's limit, so a
 *       flood of audit or debug lines does not displace them.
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

    private record Job(Runnable write, long bytes) {}

    private final Appender<ILoggingEvent> target;
    private final Logger logger;
    private final long bytesMax;

    /** The pending jobs. This object is also the lock for all following fields. A job stays in the queue while it runs. */
    private final ArrayDeque<Job> queue = new ArrayDeque<>();

    private long queuedBytes;
    private long jobsDone;

    /** True if a caller timed out waiting for its line. Other callers then do not wait until the queue has been emptied. */
    private boolean lagging;

    private boolean dropping;
    private boolean stopped;

    // The dropped lines that have not been reported yet.
    private long droppedOrdinary;
    private long droppedAudit;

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
            add(new Job(target::stop, 0));
        }
        flush(System.nanoTime() + LogQueues.FLUSH_NANOS);
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.getCallerData(); // Must be computed here, from the calling thread's stack.
        Job job = new Job(() -> target.doAppend(event), prepare(event));
        if (event.getLoggerName().equals(DroppedLines.AUDIT_LOGGER)) {
            addFrequent(job, DroppedLines.AUDIT, 1);
        } else if (event.getLevel().isGreaterOrEqual(Level.INFO)) {
            addRare(job);
        } else {
            addFrequent(job, DroppedLines.ORDINARY, 1);
        }
    }

    /** Queues an action that writes these audit events to the {@link #target}. The events must have their caller data. */
    public void appendAudit(List<ILoggingEvent> events, Runnable write) {
        long bytes = 0;
        for (ILoggingEvent event : events) {
            bytes += prepare(event);
        }
        addFrequent(new Job(write, bytes), DroppedLines.AUDIT, events.size());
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
            if (queuedBytes > 2 * bytesMax) {
                drop(DroppedLines.ORDINARY, 1);
                return;
            }
            add(job);
            long number = jobsDone + queue.size();
            if (!lagging && !await(() -> jobsDone >= number, SLICES_FOR_WRITING)) {
                lagging = true;
            }
        }
    }

    private void addFrequent(Job job, DroppedLines kind, int lines) {
        synchronized (queue) {
            if (!dropping && await(() -> dropping || queuedBytes <= bytesMax, SLICES_FOR_SPACE) && !dropping) {
                add(job);
                return;
            }
            drop(kind, lines);
            if (dropping) {
                return;
            }
            dropping = true;
        }
        // Log a warning, because other appenders may still work.
        logger.warn(
                "Log appender {} is blocked or too slow. Audit and debug lines are dropped until it catches up",
                getName());
    }

    private void add(Job job) {
        queue.add(job);
        queuedBytes += job.bytes;
        queue.notifyAll();
    }

    private void drop(DroppedLines kind, int lines) {
        kind.add(lines);
        if (kind == DroppedLines.AUDIT) {
            droppedAudit += lines;
        } else {
            droppedOrdinary += lines;
        }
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
            queuedBytes -= queue.remove().bytes;
            jobsDone++;
            if (droppedOrdinary + droppedAudit > 0 && queuedBytes <= bytesMax / 2) {
                ILoggingEvent report = report();
                add(new Job(() -> target.doAppend(report), 0));
                droppedOrdinary = 0;
                droppedAudit = 0;
                dropping = false;
            }
            queue.notifyAll();
        }
    }

    private ILoggingEvent report() {
        LoggingEvent report = new LoggingEvent(
                Logger.FQCN,
                logger,
                droppedAudit > 0 ? Level.ERROR : Level.WARN,
                "Dropped {} audit lines and {} other lines, because log appender {} was blocked or too slow",
                null,
                new Object[] {droppedAudit, droppedOrdinary, getName()});
        report.setCallerData(new Throwable().getStackTrace());
        return report;
    }
}
