package io.paddock.server.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Allows one log line per cause and interval, and counts the lines that it suppresses. Thread-safe.
 *
 * <p>A cause can contain remote input, so the number of causes is limited. Once {@code causesMax} causes have been logged within the
 * interval, all further causes are treated as a single cause. An interval therefore has at most {@code causesMax + 1} lines.
 */
public final class LogLimiter {

    private static final Object SINGLE_CAUSE = new Object();

    private static final class Line {
        final long loggedNanos;
        long suppressed;

        Line(long loggedNanos) {
            this.loggedNanos = loggedNanos;
        }
    }

    private final long intervalNanos;
    private final String suffixFormat;
    private final int causesMax;

    /** The last line of each cause, oldest first. */
    private final Map<Object, Line> lines = new LinkedHashMap<>();

    /** The last line of the causes that are not in {@link #lines}, or null. */
    private Line other;

    /** Allows one line every 10 s. */
    public LogLimiter() {
        this(0);
    }

    /** Allows one line per cause every 10 s. */
    public LogLimiter(int causesMax) {
        this(10, " (and %s more of this kind since the last line)", causesMax);
    }

    /** Allows one line per interval, for a single cause. */
    public LogLimiter(long intervalSeconds, String suffixFormat) {
        this(intervalSeconds, suffixFormat, 0);
    }

    /** The suffix is appended to a line that follows suppressed lines. In its format, {@code %s} is the number of those lines. */
    public LogLimiter(long intervalSeconds, String suffixFormat, int causesMax) {
        this.intervalNanos = TimeUnit.SECONDS.toNanos(intervalSeconds);
        this.suffixFormat = suffixFormat;
        this.causesMax = causesMax;
    }

    public void warn(Logger log, String message) {
        warn(log, () -> message);
    }

    public void warn(Logger log, Supplier<String> message) {
        warn(log, SINGLE_CAUSE, message, System.nanoTime());
    }

    /** Logs a warning, or a debug line if the warning is suppressed. Builds the message only if it is logged. */
    public void warn(Logger log, Object cause, Supplier<String> message, long nowNanos) {
        String suffix = tryLog(cause, nowNanos);
        if (suffix != null) {
            log.warn(message.get() + suffix);
        } else if (log.isDebugEnabled()) {
            log.debug(message.get());
        }
    }

    /** Like {@link #tryLog(Object, long)}, for a single cause. */
    public String tryLog(long nowNanos) {
        return tryLog(SINGLE_CAUSE, nowNanos);
    }

    /**
     * Decides whether the caller may log a line now. Returns null if the line is suppressed. Otherwise returns the suffix to append to the
     * line, which is often empty.
     */
    public synchronized String tryLog(Object cause, long nowNanos) {
        boolean tracked = lines.containsKey(cause) || tryMakeSpace(nowNanos);
        Line last = tracked ? lines.get(cause) : other;
        if (isRecent(last, nowNanos)) {
            last.suppressed++;
            return null;
        } else if (tracked) {
            lines.remove(cause); // Moves the cause to the end.
            lines.put(cause, new Line(nowNanos));
        } else {
            other = new Line(nowNanos);
        }
        return last == null || last.suppressed == 0 ? "" : suffixFormat.formatted(last.suppressed);
    }

    /** Whether a line for this cause would be suppressed now. */
    public synchronized boolean isSuppressed(Object cause, long nowNanos) {
        return isRecent(lines.containsKey(cause) || tryMakeSpace(nowNanos) ? lines.get(cause) : other, nowNanos);
    }

    /** Allows the next line of every cause, and forgets the counts. */
    public synchronized void reset() {
        lines.clear();
        other = null;
    }

    /** Returns true if another cause fits. At the limit, drops the oldest cause unless its line is recent. */
    private boolean tryMakeSpace(long nowNanos) {
        if (lines.size() == causesMax && causesMax > 0) {
            var oldest = lines.values().iterator();
            if (!isRecent(oldest.next(), nowNanos)) {
                oldest.remove();
            }
        }
        return lines.size() < causesMax;
    }

    private boolean isRecent(Line line, long nowNanos) {
        return line != null && nowNanos - line.loggedNanos < intervalNanos;
    }
}
