package io.paddock.server.command.terminal;

import java.io.IOException;
import picocli.CommandLine.ParameterException;

/**
 * A subcommand of {@code paddock} that can also be run through a script of ZooKeeper, such as {@code zkCleanup.sh}. The script keeps
 * ZooKeeper's usage text and exit codes.
 */
public interface Aliased {

    /** Handles the script's {@code --help}. */
    Exit scriptHelp(Terminal terminal);

    /** Handles invalid arguments to the script. */
    Exit scriptMisuse(Terminal terminal, ParameterException problem) throws IOException;

    /** Returns the script's path, or an empty string if the user has called {@code paddock}. */
    static String script(Terminal terminal) {
        return terminal.environment().getOrDefault("PADDOCK_ALIAS", "");
    }
}
