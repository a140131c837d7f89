package io.paddock.client.cli.command;

import io.paddock.client.cli.output.Output;

/** The znodes that a listing skips for a missing permission. The listing continues, and fails at its end. Owned by the command's thread. */
public final class UnreadableZnodes {

    private final Output output;
    private boolean skipped;

    public UnreadableZnodes(Output output) {
        this.output = output;
    }

    public void report(String path) {
        skipped = true;
        output.error("Insufficient permission : " + path);
    }

    public void failIfAny() throws CommandFailure {
        if (skipped) {
            throw new CommandFailure(
                    "The result is incomplete: it lacks the subtrees that you have no permission to read.",
                    "Run addauth as a user with read permission.");
        }
    }
}
