package io.paddock.client.cli.command;

/** Ends a command that has worked, but whose answer is no. The exit code is 1, whatever the command's code for failures is. */
public final class NegativeResult extends CommandFailure {

    private static final long serialVersionUID = 1;

    public NegativeResult() {
        super(null);
    }
}
