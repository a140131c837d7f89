package io.paddock.server.command.terminal;

/** Thrown if the arguments are invalid in a way that the parser cannot detect. The process exits with {@link Exit#USAGE}. */
public final class UsageError extends RuntimeException {

    public UsageError(String message) {
        super(message);
    }
}
