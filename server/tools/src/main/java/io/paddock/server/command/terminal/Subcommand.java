package io.paddock.server.command.terminal;

import java.io.IOException;

/** A subcommand of {@code bin/paddock}. picocli has set its options before it runs. */
public interface Subcommand {

    /**
     * Runs the subcommand.
     *
     * @throws IOException if the subcommand fails; the message tells the user why, and what to do
     * @throws UsageError if the arguments are invalid
     */
    Exit run(Terminal terminal) throws IOException, InterruptedException;
}
