package io.paddock.shaded.logging;

import java.util.function.Predicate;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Formats messages and passes them to another logging library. Thread-safe. */
final class ForwardingLogger extends LegacyAbstractLogger {

    interface Target {
        /** Logs a formatted message. The cause may be null. */
        void log(Level level, String message, Throwable cause);
    }

    private final Predicate<Level> enabled;
    private final Target target;

    ForwardingLogger(String name, Predicate<Level> enabled, Target target) {
        this.name = name;
        this.enabled = enabled;
        this.target = target;
    }

    @Override
    public boolean isTraceEnabled() {
        return enabled.test(Level.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
        return enabled.test(Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
        return enabled.test(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return enabled.test(Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
        return enabled.test(Level.ERROR);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return ForwardingLogger.class.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
        // The superclass does not extract an exception that is the only argument.
        FormattingTuple formatted = cause == null
                ? MessageFormatter.arrayFormat(pattern, arguments)
                : MessageFormatter.arrayFormat(pattern, arguments, cause);
        target.log(level, formatted.getMessage(), formatted.getThrowable());
    }
}
