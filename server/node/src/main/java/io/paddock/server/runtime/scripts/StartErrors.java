package io.paddock.server.runtime.scripts;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Copies the errors that are logged during startup into a file, which {@code zkServer.sh start} prints if the server exits. This class is a
 * Logback filter, so it sees each error regardless of the appenders and patterns that the operator has configured. Any thread may log.
 */
public final class StartErrors extends TurboFilter {

    /** The format of the last line that a server logs. */
    public static final String EXITING = "Exiting JVM with code {}";

    /** The system property that names the file. The script creates and removes the file. */
    public static final String PROPERTY = "paddock.start.errors";

    private final Path file;
    private final LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();

    /** Begins to record. The logging library must be Logback. */
    public static StartErrors recordIn(Path file) {
        StartErrors errors = new StartErrors(file);
        errors.loggers.addTurboFilter(errors);
        return errors;
    }

    private StartErrors(Path file) {
        this.file = file;
    }

    /** Stops recording. */
    public void finish() {
        loggers.getTurboFilterList().remove(this);
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable thrown) {
        // The format is null for isErrorEnabled(). The script reports the exit code itself.
        if (level.equals(Level.ERROR) && format != null && !format.equals(EXITING)) {
            FormattingTuple message = MessageFormatter.arrayFormat(format, arguments);
            add(message.getMessage());
            Throwable cause = thrown == null ? message.getThrowable() : thrown;
            if (cause != null) {
                add(ThrowableProxyUtil.asString(new ThrowableProxy(cause)).stripTrailing());
            }
        }
        return FilterReply.NEUTRAL;
    }

    /** Appends a line at once, because the process may halt next. */
    public void add(String line) {
        try {
            Files.write(file, (line + "\n").getBytes(Charset.defaultCharset()), StandardOpenOption.APPEND);
        } catch (IOException removed) {
            finish(); // The script has removed the file, because it has stopped waiting.
        }
    }
}
