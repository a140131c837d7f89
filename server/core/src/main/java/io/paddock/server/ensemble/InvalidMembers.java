package io.paddock.server.ensemble;

/** A fault in a member list. The message is ZooKeeper's for the same fault. */
public final class InvalidMembers extends Exception {

    private final String expected;

    InvalidMembers(String message, String expected) {
        super(message, null, false, false);
        this.expected = expected;
    }

    /** What would be right. */
    public String expected() {
        return expected;
    }

    String withExpected() {
        return getMessage() + "; expected " + expected;
    }
}
