package io.paddock.server.policy;

/** A policy file cannot be used. The message says where and why. */
public final class InvalidPolicy extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidPolicy(String message) {
        super(message);
    }
}
