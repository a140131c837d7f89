package io.paddock.server.storage.files;

import java.io.IOException;

/** An exception with a complete message for the operator: what failed, and in which state the files are. */
public final class ChangeFailure extends IOException {

    private static final long serialVersionUID = 1;

    ChangeFailure(String message, IOException cause) {
        super(message, cause);
    }

    /**
     * Creates the exception.
     *
     * @param action the failed action, which follows "Cannot" in the message
     * @param state full sentences that describe the state of the files
     */
    public ChangeFailure(String action, IOException cause, String state) {
        this("Cannot " + action + ": " + FileChecks.describe(cause) + ". " + state, cause);
    }
}
