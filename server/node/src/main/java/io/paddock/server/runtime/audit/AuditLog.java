package io.paddock.server.runtime.audit;

import io.paddock.server.runtime.logging.DroppedLines;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audit events, one per line, as tab-separated {@code key=value} pairs (operations, section 13.3). The logger has ZooKeeper's
 * name, so that existing logging configurations keep working. Thread-safe.
 */
public final class AuditLog {

    /** The outcome of an audited operation. */
    public enum Result {
        SUCCESS,
        /** The operation has started, and its outcome is not known yet. */
        INVOKED,
        FAILURE
    }

    private static final Logger LOG = LoggerFactory.getLogger(DroppedLines.AUDIT_LOGGER);

    private final boolean enabled;
    private final String serverUser = System.getProperty("user.name");

    /** Null unless auditing is enabled and the logging library is Logback. An embedded server may run without Logback's classes. */
    private final LogbackBatches batches;

    public AuditLog(boolean enabled) {
        this.enabled = enabled;
        this.batches = enabled
                        && LOG.getClass().getName().equals("ch.qos.logback.classic.Logger")
                        && LogbackBatches.isPossible()
                ? new LogbackBatches(LOG, new Throwable().getStackTrace()[0])
                : null;
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Returns the user that is logged for the server's own actions. */
    String serverUser() {
        return serverUser;
    }

    public void server(String operation, Result result) {
        if (enabled) {
            write(new AuditEvent(null, serverUser, null, operation, null, null, null, result));
        }
    }

    void writeAll(List<AuditEvent> events) {
        if (batches == null) {
            events.forEach(AuditLog::write);
        } else {
            batches.write(events);
        }
    }

    /** Returns true if new writes must wait for an appender. May log a warning, so do not call this under the tree lock. */
    public boolean isBehind() {
        return batches != null && batches.isBehind();
    }

    /** Returns how far the slowest appender is behind. */
    public long delayMs() {
        return batches == null ? 0 : batches.delayMs();
    }

    private static void write(AuditEvent event) {
        if (event.result() == Result.FAILURE) {
            LOG.error("{}", event.line());
        } else {
            LOG.info("{}", event.line());
        }
    }
}
