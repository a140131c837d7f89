package io.paddock.server.toolkit;

/** Makes a tool exit with a message for the user. */
final class Failure extends Exception {

    private static final long serialVersionUID = 1L;

    /** Something is wrong with a file, or with reading or writing it. */
    static final int FAILED = 1;

    /** Something is wrong with the call. */
    static final int MISUSED = 2;

    private final int exitCode;

    Failure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}
