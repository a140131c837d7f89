package io.paddock.testsupport;

/** What a command printed and how it ended. */
public record Outcome(int exitCode, String out, String err) {

    /** Checks the exit code, and returns the standard output. */
    public String expectExit(int expected) {
        if (exitCode != expected) {
            throw new AssertionError("the exit code is " + exitCode + ", expected " + expected + ":\n" + out + err);
        }
        return out;
    }
}
