package io.paddock.testing;

/** A suppressed exception that adds the servers' latest actions to the report of a failed test. */
public final class LastWords extends Exception {

    private static final long serialVersionUID = 1L;

    LastWords(String text) {
        super("What the server did last:\n" + text, null, false, false);
    }
}
