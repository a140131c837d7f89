package io.paddock.server.runtime.logging;

import io.paddock.server.admin.Maintenance.ReloadReport;
import io.paddock.server.admin.MaintenanceFailure;
import java.util.List;

/** Reads the log levels again. The interface hides Logback's classes, which are missing if an operator has replaced that library. */
public interface LogReload {

    /** For an embedded server, whose application owns the logging. */
    LogReload NONE = audits -> Plan.unchanged();

    /** What would change. {@code apply} makes these changes, and cannot fail. */
    record Plan(ReloadReport report, Runnable apply) {

        public static Plan unchanged(String... warnings) {
            return new Plan(new ReloadReport(List.of(), List.of(), List.of(warnings)), () -> {});
        }
    }

    /**
     * Checks the file, and changes nothing.
     *
     * @param audits true if the server writes an audit log
     * @throws MaintenanceFailure if the file has an error
     */
    Plan plan(boolean audits) throws MaintenanceFailure;
}
