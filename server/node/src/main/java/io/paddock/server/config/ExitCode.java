package io.paddock.server.config;

/** What the server process tells its parent when it ends (operations, section 8). Scripts depend on the numbers. */
public enum ExitCode {
    EXECUTION_FINISHED(0),
    UNEXPECTED_ERROR(1),
    INVALID_INVOCATION(2),
    UNABLE_TO_ACCESS_DATADIR(3);

    private final int value;

    ExitCode(int value) {
        this.value = value;
    }

    public int value() {
        return value;
    }
}
