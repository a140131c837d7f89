package io.paddock.server.runtime.logging;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the log lines that this process has dropped because an appender was too slow. A line counts once for each appender that missed it.
 * Does not depend on Logback. Thread-safe.
 */
public enum DroppedLines {
    ORDINARY,
    AUDIT;

    /** The name of ZooKeeper's audit logger, which existing logging configurations refer to. */
    public static final String AUDIT_LOGGER = "org.apache.zookeeper.audit.Slf4jAuditLogger";

    @SuppressWarnings("ImmutableEnumChecker") // The count is global, like logging itself.
    private final LongAdder count = new LongAdder();

    public long count() {
        return count.sum();
    }

    void add(int lines) {
        count.add(lines);
    }
}
