package io.paddock.server.doctor.installation;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the variables of a {@code java.env} or {@code zookeeper-env.sh} without running it.
 *
 * <p>It evaluates unconditional assignments with quotes, {@code $NAME}, {@code ${NAME}} and {@code ${NAME:-default}}. It skips everything
 * else, and returns the numbers of the skipped lines. A substitution that it cannot evaluate is treated as empty.
 */
final class EnvFile {

    /** Linux's limit on the length of an environment variable. It also bounds memory if a file doubles a variable on each line. */
    private static final int VALUE_CHARS_MAX = 128 << 10;

    private static final Pattern ASSIGNMENT = Pattern.compile("([A-Za-z_]\\w*+)(\\+?)=");
    private static final Pattern VARIABLE =
            Pattern.compile("\\$(?:([A-Za-z_]\\w*+)|\\{([A-Za-z_]\\w*+)(?:(:?-)([^$`{}\"'\\\\]*+))?})");
    private static final Set<String> OPENERS = Set.of("if", "case", "for", "while", "until", "{");
    private static final Set<String> CLOSERS = Set.of("fi", "esac", "done", "}");
    private static final Set<String> COMMAND_PREFIXES = Set.of("then", "else", "do");

    private final String text;
    private final Map<String, String> variables;
    private final Set<Integer> skippedLines = new TreeSet<>();
    private int position;
    private int line = 1;

    /** The number of open compound commands. */
    private int depth;

    private EnvFile(String text, Map<String, String> variables) {
        this.text = text.replace("\r\n", "\n").replace('\r', '\n');
        this.variables = variables;
    }

    /** Applies the file's assignments to the variables, and returns the lines that it could not evaluate. */
    static Set<Integer> apply(String text, Map<String, String> variables) {
        EnvFile file = new EnvFile(text, variables);
        while (file.position < file.text.length()) {
            file.statement();
        }
        return file.skippedLines;
    }

    private void statement() {
        boolean exporting = false;
        boolean command = false;
        boolean first = true;
        while (hasWord()) {
            int startLine = line;
            Matcher assignment = ASSIGNMENT.matcher(text).region(position, text.length());
            if (!command && assignment.lookingAt()) {
                position = assignment.end();
                String name = assignment.group(1);
                String value = (assignment.group(2).isEmpty() ? "" : variables.getOrDefault(name, "")) + word();
                if (depth > 0 || value.length() > VALUE_CHARS_MAX) {
                    skippedLines.add(startLine);
                } else {
                    variables.put(name, value);
                }
                continue;
            }
            String word = word();
            if (first && word.equals("export")) {
                exporting = true;
            } else if (!exporting) {
                command = true;
                skippedLines.add(startLine);
                if (word.equals("{") || word.endsWith("(){") || (first && OPENERS.contains(word))) {
                    depth++;
                } else if (first && CLOSERS.contains(word)) {
                    depth = Math.max(0, depth - 1);
                }
            }
            first = COMMAND_PREFIXES.contains(word);
        }
    }

    /** Skips blanks and comments. At the end of a statement it consumes the separator and returns false. */
    private boolean hasWord() {
        while (position < text.length()) {
            char c = text.charAt(position);
            if (c == '\n' || c == ';') {
                next();
                return false;
            } else if (c == '#') {
                int end = text.indexOf('\n', position);
                position = end < 0 ? text.length() : end;
            } else if (c == ' ' || c == '\t') {
                position++;
            } else if (text.startsWith("\\\n", position)) {
                position++;
                next();
            } else {
                return true;
            }
        }
        return false;
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        int startLine = line;
        char quote = 0;
        while (position < text.length() && (quote != 0 || " \t\n;".indexOf(text.charAt(position)) < 0)) {
            char c = next();
            if (c == quote) {
                quote = 0;
            } else if (quote == '\'') {
                word.append(c);
            } else if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
            } else if (c == '\\' && position < text.length()) {
                char escaped = next();
                if (quote != 0 && "$`\"\\\n".indexOf(escaped) < 0) {
                    word.append(c);
                }
                if (escaped != '\n') {
                    word.append(escaped);
                }
            } else if (c == '$' || c == '`') {
                String value = substitution(c);
                word.append(word.length() > VALUE_CHARS_MAX ? "" : value);
            } else {
                word.append(c);
            }
        }
        if (quote != 0) {
            skippedLines.add(startLine);
        }
        return word.toString();
    }

    private String substitution(char sign) {
        Matcher variable = VARIABLE.matcher(text).region(position - 1, text.length());
        if (variable.lookingAt()) {
            while (position < variable.end()) {
                next();
            }
            String value = variables.get(variable.group(variable.group(1) == null ? 2 : 1));
            boolean unset = value == null || (value.isEmpty() && ":-".equals(variable.group(3)));
            return unset ? Objects.requireNonNullElse(variable.group(4), "") : value;
        }
        skippedLines.add(line);
        if (sign == '`') {
            skipTo(sign, sign);
        } else if (text.startsWith("(", position)) {
            skipTo(next(), ')');
        } else if (text.startsWith("{", position)) {
            skipTo(next(), '}');
        }
        return "";
    }

    private void skipTo(char opener, char closer) {
        int open = 1;
        while (open > 0 && position < text.length()) {
            char c = next();
            open += c == closer ? -1 : c == opener ? 1 : 0;
        }
    }

    private char next() {
        char c = text.charAt(position++);
        if (c == '\n') {
            line++;
        }
        return c;
    }
}
