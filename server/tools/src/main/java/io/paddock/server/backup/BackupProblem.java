package io.paddock.server.backup;

/** A backup cannot be taken or used; the message is for whoever called, and nothing was changed. */
final class BackupProblem extends Exception {

    private static final long serialVersionUID = 1L;

    BackupProblem(String message) {
        super(message);
    }
}
