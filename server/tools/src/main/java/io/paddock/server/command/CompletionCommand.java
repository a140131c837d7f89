package io.paddock.server.command;

import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Terminal;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints the completion script. The same script works in bash and in zsh. */
@Command(
        name = "completion",
        header = "Print the completion script for bash and zsh",
        description = "Add this line to ~/.bashrc or ~/.zshrc:  eval \"$(paddock completion)\"")
final class CompletionCommand implements Subcommand {

    @Spec
    CommandSpec spec;

    @Override
    public Exit run(Terminal terminal) {
        AutoComplete.bash("paddock", spec.root().commandLine()).lines().forEach(terminal::println);
        // picocli defines an alias for the bash builtin compopt, but an alias has no effect within eval.
        terminal.println("if [ -n \"${ZSH_VERSION-}\" ]; then function compopt { :; }; fi");
        return Exit.OK;
    }
}
