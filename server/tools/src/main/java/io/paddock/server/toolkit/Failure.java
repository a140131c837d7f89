package io.paddock.server.toolkit;

/** Ends a program with a message for whoever called it. */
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
