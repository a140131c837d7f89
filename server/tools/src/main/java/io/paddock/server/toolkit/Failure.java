package io.paddock.server.toolkit;

/** Makes a tool exit with a message for the user. */
final class Failure extends Exception {

    private static final long serialVersionUID = 1L;

    /** The exit code for an invalid file or an I/O error. */
    static final int FAILED = 1;

    /** The exit code for invalid arguments. */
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
