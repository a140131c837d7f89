package io.paddock.server.runtime.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.ILoggerFactory;

/**
 * Wraps each appender of the operator's Logback configuration in a {@link QueuedAppender}, so that a blocked appender cannot block the
 * server. Thread-safe.
 */
public final class LogQueues {

    /** How long an exit, or a reload of the configuration, waits for appenders. */
    static final long FLUSH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LoggerContext context;
    private final long queueBytes;
    private volatile List<QueuedAppender> queues = List.of();

    private LogQueues(LoggerContext context, long queueBytes) {
        this.queueBytes = queueBytes;
        this.context = context;
    }

    /** Installs the queues now and after each reload of the configuration. {@code loggers} must be Logback's logger factory. */
    public static LogQueues install(ILoggerFactory loggers, long queueBytes) {
        LogQueues installed = new LogQueues((LoggerContext) loggers, queueBytes);
        Reloads.applyAlways(installed.context, installed::wrapAppenders);
        return installed;
    }

    /** Waits until the queued lines are written, or until {@link #FLUSH_NANOS} have passed. */
    public void flush() {
        long deadlineNanos = System.nanoTime() + FLUSH_NANOS;
        for (QueuedAppender queue : queues) {
            queue.flush(deadlineNanos);
        }
    }

    private void wrapAppenders() {
        IdentityHashMap<Appender<ILoggingEvent>, QueuedAppender> byTarget = new IdentityHashMap<>();
        for (Logger logger : context.getLoggerList()) {
            List<Appender<ILoggingEvent>> attached = new ArrayList<>();
            logger.iteratorForAppenders().forEachRemaining(attached::add);
            for (Appender<ILoggingEvent> appender : attached) {
                if (appender instanceof QueuedAppender queue) {
                    byTarget.put(queue.target(), queue);
                } else {
                    logger.addAppender(byTarget.computeIfAbsent(appender, this::startQueue));
                    logger.detachAppender(appender);
                }
            }
        }
        queues = List.copyOf(byTarget.values());
    }

    private QueuedAppender startQueue(Appender<ILoggingEvent> target) {
        QueuedAppender queue = new QueuedAppender(context, target, queueBytes);
        queue.start();
        return queue;
    }
}
