package io.paddock.server.ensemble;

/** An error in a member list. The message is the same as ZooKeeper's message for that error. */
public final class InvalidMembers extends Exception {

    private final String expected;

    InvalidMembers(String message, String expected) {
        super(message, null, false, false);
        this.expected = expected;
    }

    /** Returns a description of the valid input. */
    public String expected() {
        return expected;
    }

    String withExpected() {
        return getMessage() + "; expected " + expected;
    }
}
