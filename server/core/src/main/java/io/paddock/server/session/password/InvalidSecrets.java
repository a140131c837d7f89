package io.paddock.server.session.password;

/** Thrown when the file of session secrets cannot be used. The message quotes nothing from the file. */
public final class InvalidSecrets extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidSecrets(String message) {
        super(message);
    }
}
