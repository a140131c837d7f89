package io.paddock.server.storage.files;

import java.io.IOException;

/** A failure whose message is complete for an operator: it says what failed, and in which state the files are. */
public final class ChangeFailure extends IOException {

    private static final long serialVersionUID = 1;

    ChangeFailure(String message, IOException cause) {
        super(message, cause);
    }

    /**
     * @param action completes "Cannot ..."
     * @param state whole sentences
     */
    public ChangeFailure(String action, IOException cause, String state) {
        this("Cannot " + action + ": " + FileChecks.describe(cause) + ". " + state, cause);
    }
}
