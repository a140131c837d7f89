package io.paddock.server.admin;

import java.util.List;

/**
 * What a reload has changed on one server, or would change in a dry run.
 *
 * @param needsRestart the names of the changed settings that only a start applies. It has no values, because they may be secrets
 */
public record ReloadReport(List<Change> changes, List<String> needsRestart, List<String> warnings) {

    /**
     * One value that changes.
     *
     * @param key a key of {@code zoo.cfg}, or {@code logger} and a logger's name
     * @param origin where the new value is set: {@code file}, {@code system property} or {@code default}
     * @param replacesJmx true if the old value was set through JMX
     */
    public record Change(String key, String from, String to, String origin, boolean replacesJmx) {}
}
