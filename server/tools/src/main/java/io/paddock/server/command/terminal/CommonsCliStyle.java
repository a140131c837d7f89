package io.paddock.server.command.terminal;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Emulates the option syntax and the messages of Commons CLI, on which the callers of {@code zkBackup.sh} and {@code zkDoctor.sh} rely. */
public final class CommonsCliStyle implements IParameterPreprocessor {

    /** Only {@code bin/paddock} handles these options, and it recognizes only their full names. */
    private static final Set<String> NEVER_ABBREVIATED = Set.of("--config", "--source-env", "--server", "--user");

    /** Accepts a long option with one dash, or by a unique prefix. If an option is repeated, the first occurrence wins. */
    @Override
    public boolean preprocess(Stack<String> stack, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
        ArrayDeque<String> normalized = new ArrayDeque<>();
        Set<OptionSpec> seen = new HashSet<>();
        while (!stack.isEmpty() && !stack.peek().equals("--")) {
            String[] parts = stack.pop().split("=", 2);
            OptionSpec option = find(command, parts[0]);
            if (option == null || seen.add(option)) {
                parts[0] = option == null ? parts[0] : option.longestName();
                normalized.push(String.join("=", parts));
            } else if (parts.length == 1 && option.arity().min() > 0 && !stack.isEmpty()) {
                stack.pop();
            }
        }
        stack.addAll(normalized);
        return false;
    }

    private static OptionSpec find(CommandSpec command, String argument) {
        String name = argument.replaceFirst("^--?", "--");
        List<OptionSpec> matches = command.options().stream()
                .filter(option -> NEVER_ABBREVIATED.contains(option.longestName())
                        ? !option.inherited() && option.longestName().equals(name)
                        : name.length() > 2 && option.longestName().startsWith(name))
                .toList();
        return command.optionsMap().getOrDefault(argument, matches.size() == 1 ? matches.get(0) : null);
    }

    /** Returns the message that Commons CLI would print, or {@code wrongCount} for too many or too few positional arguments. */
    public static String describe(ParameterException problem, String wrongCount) {
        if (problem instanceof UnmatchedArgumentException unmatched) {
            return unmatched.isUnknownOption()
                    ? "Unrecognized option: " + unmatched.getUnmatched().get(0)
                    : wrongCount;
        } else if (problem instanceof MissingParameterException missing) {
            return missing.getMissing().get(0) instanceof OptionSpec option
                    ? "Missing argument for option: " + option.longestName().substring(2)
                    : wrongCount;
        }
        return problem.getMessage();
    }
}
