package io.paddock.server.zab.history;

/**
 * Signals that a bug in this server was about to corrupt its data. It is thrown with or without {@code -ea}, before anything is changed or
 * written.
 *
 * <p>It is an {@link Error}, so only the outermost loop of the replica thread catches it, and the process exits. Input
 * must therefore never cause one: the roles first refuse such a packet with a {@code ProtocolViolation}, which only
 * closes the connection.
 */
public final class InvariantViolation extends AssertionError {

    private static final long serialVersionUID = 1L;

    /** {@code state} is included in the message, as evidence for a bug report. */
    public InvariantViolation(String description, Object state) {
        super("Invariant violated: " + description + " (" + state + "). The server stops without making this change."
                + " Restart it, and report this message with its log.");
    }
}
