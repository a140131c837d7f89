package io.paddock.client.cli.line;

/**
 * One shell word of a {@link TypedCommand}: the command name or an argument.
 *
 * @param raw the word as it was typed
 * @param value the word without its quotes and escapes
 */
public record TypedWord(String raw, String value, State state) {

    public enum State {
        COMPLETE,
        /** The closing quote is missing. */
        OPEN,
        /** Text follows the closing quote, so the user probably meant that quote as data. */
        AMBIGUOUS
    }

    /** Returns the text that the user must type to get this value. */
    public static String quote(String value) {
        if (!value.isEmpty() && !isQuote(value.charAt(0)) && endOfWord(value, 0) == value.length()) {
            return value;
        } else if (!value.contains("'") && (value.contains("\"") || value.endsWith("\\"))) {
            return "'" + value + "'";
        }
        return '"' + (value.contains("\"") ? value.replace("\\", "\\\\").replace("\"", "\\\"") : value) + '"';
    }

    static TypedWord read(String text, int start) {
        char quote = text.charAt(start);
        if (!isQuote(quote)) {
            String raw = text.substring(start, endOfWord(text, start));
            return new TypedWord(raw, raw, State.COMPLETE);
        }
        boolean escapes = quote == '"' && hasEscapedQuote(text, start);
        StringBuilder value = new StringBuilder();
        int at = start + 1;
        for (; at < text.length() && text.charAt(at) != quote; at++) {
            if (escapes && (text.startsWith("\\\"", at) || text.startsWith("\\\\", at))) {
                at++;
            }
            value.append(text.charAt(at));
        }
        if (at == text.length()) {
            return new TypedWord(text.substring(start), value.toString(), State.OPEN);
        }
        int end = endOfWord(text, at);
        String rest = text.substring(at + 1, end);
        // Tab completion closes the quote of a partial path, and the user continues typing after the quote.
        boolean isPath = text.charAt(start + 1) == '/';
        if (isPath && text.charAt(at - 1) == '/' && rest.endsWith(String.valueOf(quote))) {
            rest = rest.substring(0, rest.length() - 1); // The user has typed a closing quote too.
        }
        boolean continuesPath = isPath && rest.chars().noneMatch(TypedWord::isQuote);
        State state = rest.isEmpty() || continuesPath ? State.COMPLETE : State.AMBIGUOUS;
        return new TypedWord(text.substring(start, end), value + rest, state);
    }

    /**
     * Returns whether the word contains an escaped quote. Backslashes are escapes only in such a word, so that {@code "\\host\share"} and
     * {@code "C:\temp\"} mean the same as in a script.
     */
    private static boolean hasEscapedQuote(String text, int start) {
        int first = text.indexOf('"', start + 1);
        int backslashes = 0;
        while (first > 0 && text.charAt(first - backslashes - 1) == '\\') {
            backslashes++;
        }
        if (backslashes % 2 == 0) {
            return false;
        }
        int next = text.indexOf('"', first + 1);
        boolean lastOfLine = next < 0 || text.substring(first, next).contains("\n");
        return !lastOfLine || endOfWord(text, first) > first + 1;
    }

    private static int endOfWord(String text, int from) {
        int end = from;
        while (end < text.length() && !isSeparator(text.charAt(end))) {
            end++;
        }
        return end;
    }

    static boolean isSeparator(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    private static boolean isQuote(int c) {
        return c == '"' || c == '\'';
    }
}
