package io.paddock.server.runtime.logging;

import java.util.concurrent.atomic.LongAdder;

/** Counts the lines that this process has dropped, once for each appender that missed them. Does not depend on Logback. Thread-safe. */
public enum DroppedLines {
    ORDINARY,
    AUDIT;

    /** The name of ZooKeeper's audit logger, which existing logging configurations refer to. */
    public static final String AUDIT_LOGGER = "org.apache.zookeeper.audit.Slf4jAuditLogger";

    @SuppressWarnings("ImmutableEnumChecker") // Logging belongs to the process, and so does the count.
    private final LongAdder count = new LongAdder();

    public long count() {
        return count.sum();
    }

    void add(int lines) {
        count.add(lines);
    }
}
