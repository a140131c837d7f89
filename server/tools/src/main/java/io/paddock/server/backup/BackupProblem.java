package io.paddock.server.backup;

/** Thrown if a backup cannot be taken or used. Nothing has been changed in that case. The message is written for the user. */
final class BackupProblem extends Exception {

    private static final long serialVersionUID = 1L;

    BackupProblem(String message) {
        super(message);
    }
}
