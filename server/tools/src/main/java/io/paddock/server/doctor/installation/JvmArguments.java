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
    private static final Pattern ARGUMENT = Pattern.compile("\\S+");

    private JvmArguments() {}

    /** Splits at white space and ignores quotes, as the scripts do with their variables. */
    public static List<String> split(String text) {
        return ARGUMENT.matcher(text).results().map(MatchResult::group).toList();
    }

    /** Splits at white space and honors quotes, as the JVM does with its own environment variables. */
    public static List<String> splitQuoted(String text) {
        return splitQuoted(text, false);
    }

    private static List<String> splitQuoted(String text, boolean isArgumentFile) {
        List<String> arguments = new ArrayList<>();
        StringBuilder argument = new StringBuilder();
        char quote = 0;
        boolean inComment = false;
        for (int i = 0; i <= text.length(); i++) {
            char c = i < text.length() ? text.charAt(i) : '\n';
            if (inComment) {
                inComment = c != '\n' && c != '\r';
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote != 0 && c == '\\' && isArgumentFile && i + 1 < text.length()) {
                i = unescape(text, i + 1, argument);
            } else if (quote != 0 && i < text.length()) {
                argument.append(c);
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '#' && isArgumentFile) {
                inComment = true;
                argument.setLength(0);
            } else if (!Character.isWhitespace(c)) {
                argument.append(c);
            } else if (!argument.isEmpty()) {
                arguments.add(argument.toString());
                argument.setLength(0);
            }
        }
        return arguments;
    }

    /**
     * Appends the escape sequence after a backslash in quotes, and returns the index of its last character. A backslash before a line break
     * joins the two lines.
     */
    private static int unescape(String text, int at, StringBuilder argument) {
        char c = text.charAt(at);
        if (c == '\n' || c == '\r') {
            return text.length() - text.substring(at).stripLeading().length() - 1;
        }
        int control = "nrtf".indexOf(c);
        argument.append(control < 0 ? c : "\n\r\t\f".charAt(control));
        return at;
    }

    /**
     * Replaces each {@code @FILE} and then each {@code -XX:VMOptionsFile=FILE} with the file's arguments. An argument that names an
     * unreadable file is left unchanged. Adds each file that was read to {@code sources}.
     */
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

    /** Returns null if the file is unreadable. Keeps a byte order mark, because the JVM does not strip it either. */
    private static String tryRead(String file) {
        try {
            Path path = Path.of(file);
            return Files.isRegularFile(path) ? new String(Files.readAllBytes(path), StandardCharsets.UTF_8) : null;
        } catch (IOException | InvalidPathException e) {
            return null;
        }
    }
}
