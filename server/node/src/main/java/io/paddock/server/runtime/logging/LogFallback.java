package io.paddock.server.runtime.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AsyncAppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ConfigurationEvent.EventType;
import ch.qos.logback.core.status.Status;
import ch.qos.logback.core.status.StatusUtil;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.slf4j.ILoggerFactory;

/**
 * Writes the log and the audit log to standard output if a faulty {@code logback.xml} leaves them without an appender. Logback skips the
 * elements of that file that it cannot apply, and the Logback version in Paddock skips more than the version in ZooKeeper. If Logback
 * accepts the file without a warning, a missing appender counts as intentional.
 *
 * <p>Used by the thread that loads Logback's configuration.
 */
public final class LogFallback {

    /** The logger that represents the server's log. Classes in this package log the start, the configuration and the exit. */
    public static final String SERVER_LOGGER = "io.paddock.server.runtime";

    private static final String PATTERN = "%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n";

    private final LoggerContext context;
    private final JsonLog json;
    private final LogQueues queues;

    /** When the current configuration began to load. Logback also keeps the warnings of earlier configurations, which must be ignored. */
    private volatile long loadStartMs;

    private LogFallback(LoggerContext context, JsonLog json, LogQueues queues) {
        this.context = context;
        this.json = json;
        this.queues = queues;
    }

    /**
     * Takes effect now and after each reload. Call this after all other changes to the loggers.
     *
     * @param loggers must be Logback's logger factory
     * @param json null unless the log is JSON
     */
    public static void install(ILoggerFactory loggers, JsonLog json, LogQueues queues) {
        LogFallback fallback = new LogFallback((LoggerContext) loggers, json, queues);
        fallback.context.addConfigurationEventListener(event -> {
            if (event.getEventType() == EventType.CONFIGURATION_STARTED) {
                fallback.loadStartMs = System.currentTimeMillis();
            }
        });
        Reloads.applyAlways(fallback.context, fallback::restoreLogs);
    }

    /** Returns true if the logger's lines reach an appender that has started. */
    public static boolean hasAppender(Logger logger) {
        for (Logger each : withAncestors(logger)) {
            if (anyWorks(each.iteratorForAppenders())) {
                return true;
            } else if (!each.isAdditive()) {
                break;
            }
        }
        return false;
    }

    private void restoreLogs() {
        if (new StatusUtil(context).getHighestLevel(loadStartMs) < Status.WARN) {
            return;
        }
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        Logger server = context.getLogger(SERVER_LOGGER);
        Logger audit = context.getLogger(DroppedLines.AUDIT_LOGGER);
        boolean lostLog = isLost(server);
        if (lostLog) {
            if (root.getLevel().equals(Level.DEBUG)) { // Logback's default, which stays if it skips the <root> element.
                root.setLevel(Level.INFO);
            }
            restore(server, root);
        }
        boolean lostAudit = isLost(audit);
        if (lostAudit) {
            restore(audit, audit);
        }
        if (lostLog || lostAudit) {
            server.error(
                    "The Logback configuration leaves the {} without a working appender. Its lines go to the root"
                            + " logger's appenders, or else to standard output. Run paddock doctor on the configuration"
                            + " directory, and correct logback.xml",
                    lostLog ? "server's log" : "audit log");
        }
    }

    private static boolean isLost(Logger logger) {
        return !logger.getEffectiveLevel().equals(Level.OFF) && !hasAppender(logger);
    }

    /** Connects the logger to its parents' appenders. If they have none, adds a console appender to {@code owner}. */
    private void restore(Logger logger, Logger owner) {
        for (Logger each : withAncestors(logger)) {
            each.setAdditive(true);
            if (hasAppender(logger)) {
                return;
            }
        }
        owner.addAppender(startConsole());
        if (json != null) {
            json.replacePatterns();
        }
        queues.wrapAppenders();
    }

    private Appender<ILoggingEvent> startConsole() {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setName("FALLBACK");
        console.setEncoder(encoder);
        console.start();
        return console;
    }

    /** Returns the logger and its parents, up to the root. */
    private static List<Logger> withAncestors(Logger logger) {
        List<Logger> chain = new ArrayList<>();
        String name = logger.getName();
        for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 1)) {
            chain.add(logger.getLoggerContext().getLogger(name.substring(0, end)));
        }
        chain.add(logger.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME));
        return chain;
    }

    private static boolean anyWorks(Iterator<? extends Appender<?>> appenders) {
        while (appenders.hasNext()) {
            if (works(appenders.next())) {
                return true;
            }
        }
        return false;
    }

    private static boolean works(Appender<?> appender) {
        if (appender instanceof QueuedAppender queue) {
            return works(queue.target());
        } else if (appender instanceof AsyncAppenderBase<?> wrapper) {
            return wrapper.isStarted() && anyWorks(wrapper.iteratorForAppenders());
        }
        return appender.isStarted();
    }
}
