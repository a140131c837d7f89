package io.paddock.server.policy;

/** Thrown when a policy file cannot be used. The message gives the location and the cause. */
public final class InvalidPolicy extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidPolicy(String message) {
        super(message);
    }
}
