package io.paddock.server.doctor.report;

import java.util.Locale;

/** How urgent a finding is, worst first. The worst finding decides the exit code. */
public enum Severity {
    /** The server would not start or would lose a feature, or the ensemble is failing now. */
    BLOCKER(2),
    /** The service works, but is at risk. */
    WARNING(1),
    /** Informational; action may not be needed. */
    NOTE(0);

    private final int exitCode;

    Severity(int exitCode) {
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
