package io.paddock.server.runtime.audit;

import io.paddock.server.runtime.logging.DroppedLines;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where audit events go: one line each, {@code key=value} between tabs (operations, section 13.3). The logger keeps the
 * name that logging configurations of ZooKeeper route. Any thread.
 */
public final class AuditLog {

    /** How an event ended. */
    public enum Result {
        SUCCESS,
        /** Asked for; the end is not known. */
        INVOKED,
        FAILURE
    }

    private static final Logger LOG = LoggerFactory.getLogger(DroppedLines.AUDIT_LOGGER);

    private final boolean enabled;
    private final String serverUser = System.getProperty("user.name");

    /** Null unless it is on, and Logback is the log: a server inside an application may have none of its classes. */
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

    /** Who answers for what the server does by itself. */
    String serverUser() {
        return serverUser;
    }

    public void server(String operation, Result result) {
        if (enabled) {
            write(new AuditEvent(null, serverUser, null, operation, null, null, null, result));
        }
    }

    void writeAll(List<AuditEvent> events) {
        if (batches == null || !batches.tryWrite(events)) {
            events.forEach(AuditLog::write);
        }
    }

    private static void write(AuditEvent event) {
        if (event.result() == Result.FAILURE) {
            LOG.error("{}", event.line());
        } else {
            LOG.info("{}", event.line());
        }
    }
}
