package io.paddock.server.runtime.audit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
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
import java.util.Iterator;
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

    private final Logger logger;
    private final StackTraceElement[] caller;

    /** The logger and its ancestors. They can be cached, because Logback never discards a logger. */
    private final List<Logger> loggerChain = new ArrayList<>();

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

    /** Returns false, and writes nothing, if turbo filters are configured, because they must see each logging call. */
    boolean tryWrite(List<AuditEvent> events) {
        if (!logger.getLoggerContext().getTurboFilterList().isEmpty()) {
            return false;
        }
        for (int from = 0; from < events.size(); from += EVENTS_MAX) {
            append(enabled(events.subList(from, Math.min(events.size(), from + EVENTS_MAX))));
        }
        return true;
    }

    private List<ILoggingEvent> enabled(List<AuditEvent> events) {
        List<ILoggingEvent> enabled = new ArrayList<>(events.size());
        for (AuditEvent event : events) {
            Level level = event.result() == AuditLog.Result.FAILURE ? Level.ERROR : Level.INFO;
            if (logger.isEnabledFor(level)) {
                LoggingEvent logged =
                        new LoggingEvent(Logger.FQCN, logger, level, "{}", null, new Object[] {event.line()});
                logged.setCallerData(caller);
                enabled.add(logged);
            }
        }
        return enabled;
    }

    private void append(List<ILoggingEvent> events) {
        for (Logger next : loggerChain) {
            for (Iterator<Appender<ILoggingEvent>> appenders = next.iteratorForAppenders(); appenders.hasNext(); ) {
                append(events, appenders.next());
            }
            if (!next.isAdditive()) {
                return;
            }
        }
    }

    private static void append(List<ILoggingEvent> events, Appender<ILoggingEvent> appender) {
        if (appender instanceof QueuedAppender queue) {
            queue.appendAudit(events, () -> append(events, queue.target()));
        } else if (appender.getClass() == ConsoleAppender.class && appender.isStarted()) {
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
