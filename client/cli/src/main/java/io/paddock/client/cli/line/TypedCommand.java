package io.paddock.client.cli.line;

import java.util.ArrayList;
import java.util.List;

/**
 * A command as the user types it at the prompt (specification, cli 4). It consists of shell words, which are separated by whitespace and
 * may be quoted. Scripts are parsed by {@link Words} instead, which may drop malformed text. This parser never drops text.
 *
 * @param text the command as typed; it may span several lines inside quotes
 * @param words the command name and its arguments; empty for a comment
 */
public record TypedCommand(String text, List<TypedWord> words) {

    /** Splits the input at the line breaks outside quotes. Returns at least one command. */
    public static List<TypedCommand> split(String input) {
        String text = input.replace("\r\n", "\n").replace('\r', '\n');
        List<TypedCommand> commands = new ArrayList<>();
        for (int start = 0; start <= text.length(); ) {
            TypedCommand command = read(text, start);
            commands.add(command);
            start += command.text.length() + 1;
        }
        return commands;
    }

    /** Returns the command at the end of the input. */
    public static TypedCommand last(String input) {
        List<TypedCommand> commands = split(input);
        return commands.get(commands.size() - 1);
    }

    private static TypedCommand read(String text, int start) {
        List<TypedWord> words = new ArrayList<>();
        boolean comment = text.startsWith("#", start);
        int at = start;
        while (at < text.length() && text.charAt(at) != '\n') {
            if (comment || TypedWord.isSeparator(text.charAt(at))) {
                at++;
            } else {
                TypedWord word = TypedWord.read(text, at);
                words.add(word);
                at += word.raw().length();
            }
        }
        return new TypedCommand(text.substring(start, at), List.copyOf(words));
    }

    /** Returns the words without their quotes. */
    public List<String> values() {
        return words.stream().map(TypedWord::value).toList();
    }

    /** Returns whether a closing quote is missing, in which case the command continues on the next line. */
    public boolean isOpen() {
        return words.stream().anyMatch(word -> word.state() == TypedWord.State.OPEN);
    }

    public boolean isWellFormed() {
        return words.stream().allMatch(word -> word.state() == TypedWord.State.COMPLETE);
    }
}
