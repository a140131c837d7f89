package io.paddock.server.command.terminal;

/** The exit codes of {@code bin/paddock}. */
public enum Exit {
    OK(0),
    /** The command failed. A JVM that fails to start has the same exit code. */
    FAILED(1),
    USAGE(2),
    /** The result shows a problem, or is incomplete. */
    WARNING(3),
    /** The result shows an outage or corruption. */
    CRITICAL(4),
    DOCTOR_WARNINGS(1),
    /** {@code paddock doctor} has found a blocking problem, or could not finish its check. */
    DOCTOR_BLOCKERS(2);

    private final int code;

    Exit(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
