package io.paddock.server.backup;

/** A backup cannot be taken or used. The message is for the user, and nothing was changed. */
final class BackupProblem extends Exception {

    private static final long serialVersionUID = 1L;

    BackupProblem(String message) {
        super(message);
    }
}
