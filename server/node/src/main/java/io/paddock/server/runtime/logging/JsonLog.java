package io.paddock.server.runtime.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.AppenderAttachable;
import ch.qos.logback.core.status.Status;
import org.slf4j.ILoggerFactory;

/**
 * Makes the server process write one JSON object per line. It replaces the patterns of the configured appenders with Logback's {@link JsonEncoder},
 * so it works with any {@code logback.xml}, including ZooKeeper's. Thread-safe.
 */
public final class JsonLog {

    private final LoggerContext context;

    private JsonLog(LoggerContext context) {
        this.context = context;
    }

    /** Takes effect now and after each reload of the configuration. {@code loggers} must be Logback's logger factory. */
    public static JsonLog install(ILoggerFactory loggers) {
        JsonLog log = new JsonLog((LoggerContext) loggers);
        Reloads.applyAlways(log.context, log::replacePatterns);
        for (Status status : log.context.getStatusManager().getCopyOfStatusList()) {
            if (status.getLevel() >= Status.WARN) { // LogFormat has kept Logback from printing these.
                Level level = status.getLevel() == Status.WARN ? Level.WARN : Level.ERROR;
                log.print("ch.qos.logback", level, status.getMessage(), status.getThrowable());
            }
        }
        if (Thread.getDefaultUncaughtExceptionHandler() == null) {
            Thread.setDefaultUncaughtExceptionHandler((thread, cause) ->
                    log.print("stderr", Level.ERROR, "Exception in thread " + thread.getName(), cause));
        }
        return log;
    }

    /** Writes a line to standard error, whatever appenders are configured. */
    public void printError(String message) {
        print("stderr", Level.ERROR, message, null);
    }

    private void print(String logger, Level level, String message, Throwable cause) {
        System.err.writeBytes(newEncoder()
                .encode(new LoggingEvent(Logger.FQCN, context.getLogger(logger), level, message, cause, null)));
    }

    private void replacePatterns() {
        for (Logger logger : context.getLoggerList()) {
            logger.iteratorForAppenders().forEachRemaining(this::replacePattern);
        }
    }

    /**
     * Switches the appender to JSON. Leaves an encoder without a layout unchanged, because the operator has then already chosen a
     * structured format.
     */
    @SuppressWarnings("unchecked") // A wrapper forwards the same event type that it receives.
    private void replacePattern(Appender<ILoggingEvent> appender) {
        if (appender instanceof QueuedAppender queue) {
            replacePattern(queue.target());
        } else if (appender instanceof AppenderAttachable<?> wrapper) {
            ((AppenderAttachable<ILoggingEvent>) wrapper).iteratorForAppenders().forEachRemaining(this::replacePattern);
        } else if (appender instanceof OutputStreamAppender<ILoggingEvent> stream
                && stream.getEncoder() instanceof LayoutWrappingEncoder) {
            stream.setEncoder(newEncoder());
        }
    }

    private JsonEncoder newEncoder() {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        // By default the encoder writes the template and its arguments, but not the formatted message that operators
        // search for.
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        return encoder;
    }
}
