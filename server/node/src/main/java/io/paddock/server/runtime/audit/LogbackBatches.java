package io.paddock.server.runtime.audit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.TurboFilterList;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.FilterReply;
import io.paddock.server.runtime.logging.QueuedAppender;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes several audit events to Logback's appenders in one batch. If events were logged one by one, each would cost a system call, and a
 * stack walk to find the caller. That is four times the cost of the audited write. The operator's levels, filters, patterns and files still
 * apply. All lines are written or queued when the call returns.
 *
 * <p>Loaded only if Logback is the logging backend. Thread-safe.
 */
final class LogbackBatches {

    /** The maximum number of events that are held in memory as formatted lines. */
    private static final int EVENTS_MAX = 256;

    /** The estimated heap usage of a queued batch without its events. */
    private static final int BATCH_BYTES = 256;

    private final Logger logger;
    private final StackTraceElement[] caller;

    /** The logger and its ancestors. They can be cached, because Logback never discards a logger. */
    private final List<Logger> loggerChain = new ArrayList<>();

    /** The queues that got the latest events. A reload of the configuration replaces the queues. */
    private volatile List<QueuedAppender> queues = List.of();

    /** @param caller the source location that each line reports */
    LogbackBatches(org.slf4j.Logger logger, StackTraceElement caller) {
        this.logger = (Logger) logger;
        this.caller = new StackTraceElement[] {caller};
        String name = logger.getName();
        for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 1)) {
            loggerChain.add(this.logger.getLoggerContext().getLogger(name.substring(0, end)));
        }
        loggerChain.add(this.logger.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME));
    }

    /** Returns true if this process's Logback has the methods that this class needs. An embedding application may use an old version. */
    static boolean isPossible() {
        try {
            Encoder.class.getMethod("encode", Object.class);
            OutputStreamAppender.class.getMethod("setImmediateFlush", boolean.class);
            return true;
        } catch (NoSuchMethodException old) {
            return false;
        }
    }

    void write(List<AuditEvent> events) {
        List<Appender<ILoggingEvent>> appenders = appenders();
        List<QueuedAppender> used = new ArrayList<>();
        for (Appender<ILoggingEvent> appender : appenders) {
            if (appender instanceof QueuedAppender queue) {
                used.add(queue);
            }
        }
        queues = used;
        List<AuditEvent> batch = new ArrayList<>();
        for (AuditEvent event : events) {
            // A queue may drop the lines of ended sessions, so they never share a batch with other lines.
            if (batch.size() == EVENTS_MAX
                    || (!batch.isEmpty() && batch.get(0).isSessionEnd() != event.isSessionEnd())) {
                append(List.copyOf(batch), appenders);
                batch.clear();
            }
            if (isEnabled(event)) {
                batch.add(event);
            }
        }
        if (!batch.isEmpty()) {
            append(batch, appenders);
        }
    }

    boolean isBehind() {
        for (QueuedAppender queue : queues) {
            if (queue.isAuditBehind()) {
                return true;
            }
        }
        return false;
    }

    long delayMs() {
        return queues.stream().mapToLong(QueuedAppender::auditDelayMs).max().orElse(0);
    }

    private List<Appender<ILoggingEvent>> appenders() {
        List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
        for (Logger next : loggerChain) {
            next.iteratorForAppenders().forEachRemaining(appenders::add);
            if (!next.isAdditive()) {
                break;
            }
        }
        return appenders;
    }

    /** As in a logging call, the turbo filters see the line and may overrule the logger's level. */
    private boolean isEnabled(AuditEvent event) {
        TurboFilterList filters = logger.getLoggerContext().getTurboFilterList();
        FilterReply reply = filters.isEmpty()
                ? FilterReply.NEUTRAL
                : filters.getTurboFilterChainDecision(
                        null, logger, level(event), "{}", new Object[] {event.line()}, null);
        return reply == FilterReply.NEUTRAL
                ? level(event).isGreaterOrEqual(logger.getEffectiveLevel())
                : reply == FilterReply.ACCEPT;
    }

    private static Level level(AuditEvent event) {
        return event.result() == AuditLog.Result.FAILURE ? Level.ERROR : Level.INFO;
    }

    /** A queue keeps the events, and its thread formats them. A formatted line takes several times the memory of its event. */
    private void append(List<AuditEvent> batch, List<Appender<ILoggingEvent>> appenders) {
        long timeMs = System.currentTimeMillis();
        String thread = Thread.currentThread().getName();
        long bytes = BATCH_BYTES;
        for (AuditEvent event : batch) {
            bytes += event.heapBytes();
        }
        for (Appender<ILoggingEvent> appender : appenders) {
            if (appender instanceof QueuedAppender queue) {
                Runnable write = () -> append(lines(batch, timeMs, thread), queue.target());
                if (batch.get(0).isSessionEnd()) {
                    queue.appendSessionEndAudit(write, bytes, batch.size());
                } else {
                    queue.appendAudit(write, bytes);
                }
            } else {
                append(lines(batch, timeMs, thread), appender);
            }
        }
    }

    private List<ILoggingEvent> lines(List<AuditEvent> batch, long timeMs, String thread) {
        List<ILoggingEvent> lines = new ArrayList<>(batch.size());
        for (AuditEvent event : batch) {
            LoggingEvent line =
                    new LoggingEvent(Logger.FQCN, logger, level(event), "{}", null, new Object[] {event.line()});
            line.setCallerData(caller);
            line.setTimeStamp(timeMs);
            line.setThreadName(thread);
            lines.add(line);
        }
        return lines;
    }

    private static void append(List<ILoggingEvent> events, Appender<ILoggingEvent> appender) {
        if (appender.getClass() == ConsoleAppender.class && appender.isStarted()) {
            appendAsOne(events, (ConsoleAppender<ILoggingEvent>) appender);
        } else if (appender instanceof FileAppender<ILoggingEvent> file && !file.isPrudent()) {
            appendAndFlushOnce(events, file);
        } else {
            events.forEach(appender::doAppend);
        }
    }

    /**
     * Writes all lines at once, because the console makes a system call for each write regardless of the appender's settings. Writes
     * of different threads are not interleaved.
     */
    private static void appendAsOne(List<ILoggingEvent> events, ConsoleAppender<ILoggingEvent> console) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (ILoggingEvent event : events) {
            try {
                if (console.getFilterChainDecision(event) != FilterReply.DENY) {
                    lines.writeBytes(console.getEncoder().encode(event));
                }
            } catch (RuntimeException failed) { // As in Logback's appenders, a logging failure is never fatal.
                reportFailure(console, failed);
            }
        }
        writeAndFlush(lines, console);
    }

    /** Writes each event through the appender, because the appender may roll its file between two lines. */
    private static void appendAndFlushOnce(List<ILoggingEvent> events, FileAppender<ILoggingEvent> file) {
        synchronized (file) { // Servers of one process share their appenders.
            if (!file.isImmediateFlush()) {
                events.forEach(file::doAppend);
                return;
            }
            file.setImmediateFlush(false);
            try {
                events.forEach(file::doAppend);
            } finally {
                file.setImmediateFlush(true);
            }
        }
        writeAndFlush(new ByteArrayOutputStream(0), file);
    }

    private static void writeAndFlush(ByteArrayOutputStream lines, OutputStreamAppender<ILoggingEvent> appender) {
        OutputStream out = appender.getOutputStream();
        try {
            if (out != null) { // Otherwise the stream was closed, which flushed it.
                lines.writeTo(out);
                out.flush();
            }
        } catch (IOException failed) {
            reportFailure(appender, failed);
        }
    }

    private static void reportFailure(OutputStreamAppender<ILoggingEvent> appender, Exception cause) {
        appender.addError("Audit lines were not written to [" + appender.getName() + "]", cause);
    }
}
