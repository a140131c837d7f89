package io.paddock.client.cli.command;

import java.util.List;
import org.apache.commons.cli.Option;

/** A command was called in a way in which it cannot be called. */
public final class UsageFailure extends CommandFailure {

    private static final long serialVersionUID = 1;

    /** ZooKeeper's shell shows their options too, and an empty line (specification, cli 7). */
    private static final List<String> WITH_TABLE = List.of("get", "set");

    UsageFailure(String message, String hint) {
        super(message, hint);
    }

    /** Too few words: the answer is the usage of the command. */
    public UsageFailure(CommandSpec spec) {
        super(text(spec), "help " + spec.name() + " shows the options.");
    }

    public static UsageFailure tooManyArguments(CommandSpec spec) {
        boolean takesArguments = spec.wordsNeeded() + spec.wordsOptional() > 0;
        return new UsageFailure(
                "Too many arguments, so " + spec.name() + " did not run."
                        + (takesArguments ? " Put quotes around an argument that contains spaces." : ""),
                "Usage: " + spec.usage());
    }

    private static String text(CommandSpec spec) {
        // ZooKeeper's shell has no long options.
        List<Option> shown =
                spec.options().stream().filter(option -> !option.hasLongOpt()).toList();
        return WITH_TABLE.contains(spec.name()) ? spec.usage() + "\n" + OptionTable.of(shown) : spec.usage();
    }
}
