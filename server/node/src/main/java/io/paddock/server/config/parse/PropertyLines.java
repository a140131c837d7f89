package io.paddock.server.config.parse;

import io.paddock.common.Platform;
import io.paddock.common.TextFile;
import io.paddock.server.config.keys.Keys;
import io.paddock.server.config.parse.Problem.Kind;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the Java properties format (ISO-8859-1) and remembers the line of each entry, which {@code java.util.Properties}
 * does not. Same rules as there: comments, continued lines, escapes, three separators. In addition keys and values are
 * trimmed at both ends (operations, section 1.1), and {@link WindowsPaths} may have single backslashes.
 */
public final class PropertyLines {

    /** Before a letter that makes no escape with it. */
    private static final Pattern DROPPED_BACKSLASH =
            Pattern.compile("(?:[^\\\\]|\\\\[^a-zA-Z0-9]|\\\\[tnrfu])*+\\\\[a-zA-Z0-9]");

    private static final Pattern COMMENT_BEHIND = Pattern.compile("\\s#");

    private static final Pattern ENTRY = Pattern.compile("\\s*([\\w.]+)\\s*[=:]");

    private final String source;
    private final String[] lines;
    private final List<Setting> settings = new ArrayList<>();
    private final List<Problem> problems;

    /** Null on other systems. */
    private final WindowsPaths windows;

    private int next;

    private PropertyLines(String text, String source, List<Problem> problems) {
        this(text, source, problems, Platform.WINDOWS ? WindowsPaths.forFile(source) : null);
    }

    PropertyLines(String text, String source, List<Problem> problems, WindowsPaths windows) {
        this.windows = windows;
        this.source = source;
        this.problems = problems;
        this.lines = text.split("\r\n|\r|\n", -1);
    }

    /** All entries in file order, duplicates included. What cannot be meant so goes to {@code problems}. */
    public static List<Setting> parse(String text, String source, List<Problem> problems) {
        return new PropertyLines(text, source, problems).readAll();
    }

    /** Returns a text in which {@link Properties} finds the paths that the server uses. Throws if the server would refuse a path as ambiguous. */
    public static String withEscapedPaths(String text, String source) throws IOException {
        List<Problem> problems = new ArrayList<>();
        String escaped = new PropertyLines(text, source, problems).without(key -> false);
        for (Problem problem : problems) {
            if (problem.severity().refuses()) {
                throw new IOException(problem.sentence());
            }
        }
        return escaped;
    }

    /** The text without the entries of these keys. All else stands there as before, comments and order too, but Windows paths are escaped. */
    public static String without(String text, Predicate<String> keys) {
        return new PropertyLines(text, "", new ArrayList<>()).without(keys);
    }

    String without(Predicate<String> keys) {
        List<String> kept = new ArrayList<>();
        while (next < lines.length) {
            int first = next;
            String entry = nextEntry();
            String key = entry.substring(0, keyEnd(entry));
            if (entry.isEmpty() || !keys.test(key.trim())) {
                kept.addAll(Arrays.asList(lines).subList(first, next));
            }
        }
        return String.join("\n", kept);
    }

    List<Setting> readAll() {
        while (next < lines.length) {
            int line = next + 1;
            String entry = nextEntry();
            if (entry.isEmpty()) {
                continue;
            }
            int keyEnd = keyEnd(entry);
            int valueStart = valueStart(entry, keyEnd);
            try {
                String key = unescape(entry.substring(0, keyEnd)).trim();
                String value = unescape(entry.substring(valueStart)).trim();
                Setting setting = new Setting(key, value, source, line);
                settings.add(setting);
                checkMeaning(setting, entry, line);
            } catch (IllegalArgumentException brokenEscape) {
                Setting at = new Setting(entry.substring(0, keyEnd), entry.substring(valueStart), source, line);
                settings.add(at); // It is there, so nobody else misses it.
                problems.add(new Problem(
                        Problem.Severity.INVALID, at, "Error processing " + source, "four hex digits after \\u"));
            }
        }
        return settings;
    }

    /** What the format allows and nobody means: files that are damaged, and Windows paths, whose backslashes are escapes. */
    private void checkMeaning(Setting setting, String entry, int firstLine) {
        if (entry.indexOf('\0') >= 0) {
            // A crash can replace the end of a file with NULs. The lost lines may be the members or the access rules.
            String text = "This line has NUL characters: the file may be corrupt";
            problems.add(new Problem(Problem.Severity.INVALID, setting, text, null));
        }
        if (DROPPED_BACKSLASH.matcher(entry).lookingAt()) {
            String text = "A single backslash is dropped here";
            problems.add(new Problem(Problem.Severity.WARN, setting, text, "/ or \\\\ in a path"));
        }
        if (COMMENT_BEHIND.matcher(setting.value()).find()) {
            String text = "The text after # is part of the value";
            problems.add(new Problem(Problem.Severity.WARN, setting, text, "comments on lines of their own"));
        }
        if (setting.value().length() > 1
                && setting.value().startsWith("\"")
                && setting.value().endsWith("\"")) {
            String text = "The quotes are part of the value";
            problems.add(new Problem(Problem.Severity.WARN, setting, text, "no quotes"));
        }
        for (int line = firstLine + 1; line <= next; line++) {
            Matcher swallowed = ENTRY.matcher(lines[line - 1]);
            if (swallowed.lookingAt() && Keys.isKnown(swallowed.group(1))) {
                String text = "This line has no effect: it continues the previous line, which ends with a backslash";
                Setting at = new Setting(swallowed.group(1), null, source, line);
                problems.add(new Problem(Problem.Severity.WARN, at, text, null, Kind.NO_EFFECT));
            }
        }
    }

    /** Like {@link #logicalLine}, but first escapes a Windows path that is meant as written. A backslash at its end continues no line. */
    private String nextEntry() {
        int first = next;
        String entry = logicalLine();
        String line = stripBlanks(lines[first]);
        String key = line.substring(0, keyEnd(line));
        int start = valueStart(line, key.length());
        String path = line.substring(start).trim();
        if (windows == null || entry.isEmpty() || !WindowsPaths.hasSingleBackslashes(key, path)) {
            return entry;
        }
        String mangled;
        try {
            mangled = unescape(entry.substring(start)).trim();
        } catch (IllegalArgumentException brokenEscape) {
            mangled = null;
        }
        Setting written = new Setting(key, path.replace("\\:", ":"), source, first + 1);
        if (!windows.useAsWritten(written, mangled, problems)) {
            return entry;
        }
        lines[first] = line.substring(0, start) + TextFile.propertyValue(written.value());
        next = first + 1;
        return lines[first];
    }

    /** The next entry with its continuation lines joined; empty for a blank line or a comment. */
    private String logicalLine() {
        String first = stripBlanks(lines[next++]);
        if (first.startsWith("#") || first.startsWith("!")) {
            return "";
        }
        StringBuilder entry = new StringBuilder(first);
        while (isContinued(entry)) {
            entry.setLength(entry.length() - 1);
            if (next == lines.length) {
                break;
            }
            entry.append(stripBlanks(lines[next++]));
        }
        return entry.toString();
    }

    private static boolean isContinued(CharSequence entry) {
        int backslashes = 0;
        while (backslashes < entry.length() && entry.charAt(entry.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static int keyEnd(String entry) {
        for (int i = 0; i < entry.length(); i++) {
            char c = entry.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '=' || c == ':' || isBlank(c)) {
                return i;
            }
        }
        return entry.length();
    }

    private static int valueStart(String entry, int keyEnd) {
        int i = skipBlanks(entry, keyEnd);
        if (i < entry.length() && (entry.charAt(i) == '=' || entry.charAt(i) == ':')) {
            i = skipBlanks(entry, i + 1);
        }
        return i;
    }

    /** Throws {@link IllegalArgumentException} for a malformed Unicode escape. Drops leading blanks. */
    private static String unescape(String text) {
        Properties entry = new Properties();
        try {
            entry.load(new StringReader("text=" + text));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read from a string", e);
        }
        return entry.getProperty("text");
    }

    private static String stripBlanks(String line) {
        return line.substring(skipBlanks(line, 0));
    }

    private static int skipBlanks(String text, int from) {
        int i = from;
        while (i < text.length() && isBlank(text.charAt(i))) {
            i++;
        }
        return i;
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\f';
    }
}
