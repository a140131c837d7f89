package io.paddock.client.cli.terminal;

import io.paddock.client.cli.line.TypedCommand;
import io.paddock.client.cli.line.TypedWord;
import java.util.ArrayList;
import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/**
 * Parses the input line for JLine. The parser finds the argument that tab completion should complete, and decides whether Enter submits the
 * command or continues it on the next line.
 */
final class LineParser implements Parser {

    private final boolean interactive;

    /** @param interactive false if lines are parsed by the rules for scripts */
    LineParser(boolean interactive) {
        this.interactive = interactive;
    }

    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        if (interactive
                && context == ParseContext.ACCEPT_LINE
                && TypedCommand.last(line).isOpen()) {
            throw new EOFError(-1, -1, "The closing quote is missing");
        }
        // JLine's cursor counts code points.
        int end = line.offsetByCodePoints(0, Math.min(cursor, length(line)));
        TypedCommand command = TypedCommand.last(line.substring(0, end));
        List<String> words = new ArrayList<>(command.values());
        String raw =
                words.isEmpty() ? "" : command.words().get(words.size() - 1).raw();
        if (words.isEmpty() || !command.text().endsWith(raw)) {
            raw = "";
            words.add("");
        }
        return new ParsedInput(line, cursor, words, raw, interactive);
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    @Override
    public boolean isEscapeChar(char c) {
        return false;
    }

    /** @param raw the last word as it was typed */
    private record ParsedInput(String line, int cursor, List<String> words, String raw, boolean interactive)
            implements CompletingParsedLine {

        @Override
        public String word() {
            return words.get(words.size() - 1);
        }

        @Override
        public int wordCursor() {
            return word().length();
        }

        @Override
        public int wordIndex() {
            return words.size() - 1;
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            String text = candidate.toString();
            if (!complete && text.equals(word())) {
                return raw; // JLine erases this many characters before it shows a menu.
            }
            String quoted = TypedWord.quote(text);
            // In a script, a path cannot continue after its closing quote.
            boolean staysOpen = !interactive && !complete && !quoted.equals(text);
            return staysOpen ? quoted.substring(0, quoted.length() - 1) : quoted;
        }

        @Override
        public int rawWordCursor() {
            return length(raw);
        }

        @Override
        public int rawWordLength() {
            return length(raw);
        }
    }
}
