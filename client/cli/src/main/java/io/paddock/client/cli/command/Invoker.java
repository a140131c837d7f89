package io.paddock.client.cli.command;

import io.paddock.client.ClientException;
import io.paddock.client.cli.connection.Connection;
import io.paddock.client.cli.output.Format;
import io.paddock.client.cli.output.Output;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.ParseException;

/** Turns words into calls of commands, and their ends into exit codes. Owned by the thread that executes lines. */
public final class Invoker {

    private static final int SUCCESS = 0;
    public static final int FAILURE = 1;

    /** As a shell reports what Ctrl-C has ended. */
    public static final int CANCELLED = 130;

    private final Connection connection;
    private final Output output;
    private final Screen screen;
    private final boolean interactive;

    /** For a script, a pipe or a single command. */
    public Invoker(Connection connection, Output output, Screen screen) {
        this(connection, output, screen, false);
    }

    public Invoker(Connection connection, Output output, Screen screen, boolean interactive) {
        this.connection = connection;
        this.output = output;
        this.screen = screen;
        this.interactive = interactive;
    }

    /** Whether a person types at the prompt. Otherwise the lenient rules of ZooKeeper's shell apply, on which scripts rely. */
    public boolean isInteractive() {
        return interactive;
    }

    /** Runs the command with these words, of which the first is its name; the exit code. What went wrong is said. */
    public int run(Command command, List<String> words) {
        CommandSpec spec = command.spec();
        Output chosen = asked(words);
        Invocation call = null;
        try {
            CommandLine parsed = parse(spec, words);
            chosen = output.as(format(parsed));
            if (parsed.getArgList().size() <= spec.wordsNeeded()) {
                throw new UsageFailure(spec);
            }
            if (interactive) {
                rejectUnusedWords(spec, parsed);
            }
            call = new Invocation(spec, parsed, connection, chosen, screen, interactive);
            command.run(call);
            if (Thread.interrupted()) {
                throw new InterruptedException(); // It ended as behind a closed pipe, and that was Ctrl-C.
            }
            return SUCCESS;
        } catch (ClientException e) {
            Failures.report(chosen, e, call);
        } catch (PathCheck.Misspelled e) {
            Failures.report(chosen, "Failed", e.getMessage(), interactive ? PathAdvice.hint(call, e) : e.hint());
        } catch (UsageFailure e) {
            Failures.report(chosen, "Usage", e.getMessage(), e.hint());
        } catch (NegativeResult e) {
            return FAILURE;
        } catch (CommandFailure e) {
            if (e.getMessage() != null) {
                Failures.report(chosen, "Failed", e.getMessage(), e.hint());
            }
        } catch (IllegalArgumentException e) {
            // What the client refuses to send.
            Failures.report(chosen, "Failed", e.getMessage(), null);
        } catch (RuntimeException | StackOverflowError e) {
            Failures.report(chosen, "Defect", "Internal error in the shell: " + e, null);
        } catch (OutOfMemoryError e) {
            Failures.report(
                    chosen,
                    "Failed",
                    "The result does not fit into memory.",
                    "Set a larger heap in MB, for example ZK_CLIENT_HEAP=1024 zkCli.sh.");
        } catch (InterruptedException e) {
            Failures.report(
                    chosen, "Interrupted", "Interrupted; requests that were already sent may have been applied.", null);
            return CANCELLED;
        } finally {
            output.progress().end();
            screen.releaseKeys();
        }
        return command.failureCode();
    }

    /** The messages repeat no argument, because it may be a part of a password. */
    static void rejectUnusedWords(CommandSpec spec, CommandLine parsed) throws UsageFailure {
        if (parsed.getArgList().size() - 1 > spec.wordsNeeded() + spec.wordsOptional()) {
            throw UsageFailure.tooManyArguments(spec);
        }
        for (Option option : parsed.getOptions()) {
            if (option.hasArg() && parsed.getOptionValues(option).length > 1) {
                throw new UsageFailure(
                        OptionTable.head(option) + " is allowed only once, so " + spec.name() + " did not run.",
                        "Usage: " + spec.usage());
            }
        }
    }

    private CommandLine parse(CommandSpec spec, List<String> words) throws CommandFailure {
        try {
            // What needs no session is about the shell itself, and there even -1 is a word to ZooKeeper's.
            boolean wordsOnly = spec.needsNoSession() || spec.takesAnyWord();
            return DefaultParser.builder()
                    .setAllowPartialMatching(false)
                    // By default, the library removes a second pair of quotes from an option's value.
                    .setStripLeadingAndTrailingQuotes(interactive ? Boolean.FALSE : null)
                    .get()
                    .parse(
                            spec.parserOptions(true),
                            (wordsOnly ? formatFirst(words) : words).toArray(String[]::new),
                            wordsOnly);
        } catch (ParseException e) {
            // With the name of the class: scripts know it so (specification, cli 7).
            throw new UsageFailure(e.toString(), "Usage: " + spec.usage());
        }
    }

    /** The parser stops at the first word that is no option. */
    private static List<String> formatFirst(List<String> words) {
        List<String> options = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals("--" + CommandSpec.OUTPUT) && i + 1 < words.size()) {
                options.add(word);
                options.add(words.get(++i));
            } else if (word.equals("--" + CommandSpec.JSON) || word.startsWith("--" + CommandSpec.OUTPUT + "=")) {
                options.add(word);
            } else {
                others.add(word);
            }
        }
        options.addAll(others);
        return options;
    }

    private Format format(CommandLine parsed) throws CommandFailure {
        if (parsed.hasOption(CommandSpec.JSON)) {
            return Format.JSON;
        }
        String name = parsed.getOptionValue(CommandSpec.OUTPUT, output.isJson() ? "json" : "text");
        Format format = Format.of(name);
        if (format == null) {
            throw new CommandFailure("Unknown output format " + name + "; use text or json.");
        }
        return format;
    }

    /** Before the line is parsed: what is wrong with it is to be said in the form that it asks for. */
    private Output asked(List<String> words) {
        return asksForJson(words) ? output.as(Format.JSON) : output;
    }

    /** True if these words of a command ask for JSON. */
    public static boolean asksForJson(List<String> words) {
        int option = words.indexOf("--" + CommandSpec.OUTPUT);
        return words.contains("--" + CommandSpec.JSON)
                || words.contains("--output=json")
                || option >= 0
                        && option + 1 < words.size()
                        && words.get(option + 1).equals("json");
    }
}
