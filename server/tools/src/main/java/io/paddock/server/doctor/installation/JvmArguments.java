package io.paddock.server.doctor.installation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Splits text into JVM arguments, as the scripts and the JVM do. */
public final class JvmArguments {

    private static final String OPTIONS_FILE = "-XX:VMOptionsFile=";
    private static final Pattern WORD = Pattern.compile("\\S+");

    private JvmArguments() {}

    /** The scripts split their variables at white space, and give quotes no meaning. */
    public static List<String> split(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    /** The JVM honors quotes in its own variables. */
    public static List<String> splitQuoted(String text) {
        return splitQuoted(text, false);
    }

    private static List<String> splitQuoted(String text, boolean isArgumentFile) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = 0;
        boolean inComment = false;
        for (int i = 0; i <= text.length(); i++) {
            char c = i < text.length() ? text.charAt(i) : '\n';
            if (inComment) {
                inComment = c != '\n' && c != '\r';
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote != 0 && c == '\\' && isArgumentFile && i + 1 < text.length()) {
                i = unescape(text, i + 1, word);
            } else if (quote != 0 && i < text.length()) {
                word.append(c);
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '#' && isArgumentFile) {
                inComment = true;
                word.setLength(0);
            } else if (!Character.isWhitespace(c)) {
                word.append(c);
            } else if (!word.isEmpty()) {
                words.add(word.toString());
                word.setLength(0);
            }
        }
        return words;
    }

    /** Appends what follows a backslash in quotes, and returns the index of its last character. Before a line break, the backslash joins two lines. */
    private static int unescape(String text, int at, StringBuilder word) {
        char c = text.charAt(at);
        if (c == '\n' || c == '\r') {
            return text.length() - text.substring(at).stripLeading().length() - 1;
        }
        int control = "nrtf".indexOf(c);
        word.append(control < 0 ? c : "\n\r\t\f".charAt(control));
        return at;
    }

    /** Replaces each {@code @FILE} and then each {@code -XX:VMOptionsFile=FILE} with the file's arguments. An unreadable file stays. Adds the files that it has read to the sources. */
    public static List<String> expandFiles(List<String> arguments, List<Path> sources) {
        return expand(expand(arguments, "@", sources), OPTIONS_FILE, sources);
    }

    /** Whether the JVM would read more arguments from a file. */
    public static boolean namesFile(String argument) {
        return argument.startsWith("@") || argument.startsWith(OPTIONS_FILE);
    }

    private static List<String> expand(List<String> arguments, String prefix, List<Path> sources) {
        List<String> expanded = new ArrayList<>();
        for (String argument : arguments) {
            String text = argument.startsWith(prefix) ? tryRead(argument.substring(prefix.length())) : null;
            if (text != null) {
                sources.add(Path.of(argument.substring(prefix.length())));
            }
            expanded.addAll(text == null ? List.of(argument) : splitQuoted(text, prefix.equals("@")));
        }
        return expanded;
    }

    /** The JVM knows no byte order mark, so the text keeps it. */
    private static String tryRead(String file) {
        try {
            Path path = Path.of(file);
            return Files.isRegularFile(path) ? new String(Files.readAllBytes(path), StandardCharsets.UTF_8) : null;
        } catch (IOException | InvalidPathException e) {
            return null;
        }
    }
}
