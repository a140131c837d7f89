package io.paddock.client.recipes.support;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Minimal JSON (RFC 8259) support for service discovery. The parser checks the syntax and returns values as text. It builds no objects from
 * them and does not recurse, so an unknown field or a deeply nested payload costs only time and memory in proportion to its length.
 *
 * <p>Invalid input throws {@link IllegalArgumentException}. The message gives the position and does not quote the input.
 */
public final class Json {

    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final String text;
    private int position;

    private Json(String text) {
        this.text = text;
    }

    /** Returns the fields of an object, each with the JSON text of its value. Fields whose value is null are omitted. */
    public static Map<String, String> fields(String text) {
        Json in = new Json(text);
        Map<String, String> fields = new HashMap<>();
        in.expect('{');
        if (!in.accept('}')) {
            do {
                String name = in.readName();
                String value = in.readValue();
                fields.put(name, value);
            } while (in.accept(','));
            in.expect('}');
        }
        in.expectEnd();
        fields.values().removeIf("null"::equals);
        return fields;
    }

    /** Returns the content of a JSON string. */
    public static String unquote(String text) {
        Json in = new Json(text);
        String content = in.readString();
        in.expectEnd();
        return content;
    }

    /** Returns the text if it is exactly one JSON value. */
    public static String requireValue(String text) {
        Json in = new Json(text);
        String value = in.readValue();
        in.expectEnd();
        return value;
    }

    public static String quote(String content) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < content.length(); i++) {
            char c = content.charAt(i);
            if (c < ' ' || Character.isSurrogate(c)) {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return out.append('"').toString();
    }

    private String readValue() {
        skipWhitespace();
        int start = position;
        StringBuilder closers = new StringBuilder(); // The stack of open arrays and objects.
        do {
            if (!closers.isEmpty() && closers.charAt(closers.length() - 1) == '}') {
                readName();
            }
            char closer = accept('{') ? '}' : accept('[') ? ']' : 0;
            if (closer == 0) {
                skipScalar();
            } else if (!accept(closer)) {
                closers.append(closer);
                continue;
            }
            while (!closers.isEmpty() && !accept(',')) {
                expect(closers.charAt(closers.length() - 1));
                closers.setLength(closers.length() - 1);
            }
        } while (!closers.isEmpty());
        return text.substring(start, position);
    }

    private String readName() {
        String name = readString();
        expect(':');
        return name;
    }

    private void skipScalar() {
        if (text.startsWith("\"", position)) {
            readString();
        } else if (!skipLiteral("null") && !skipLiteral("true") && !skipLiteral("false")) {
            skipOneOf("-");
            if (!skipOneOf("0")) {
                skipDigits("a value");
            }
            if (skipOneOf(".")) {
                skipDigits("a digit");
            }
            if (skipOneOf("eE")) {
                skipOneOf("+-");
                skipDigits("a digit");
            }
        }
    }

    private String readString() {
        expect('"');
        StringBuilder content = new StringBuilder();
        for (char c = next(); c != '"'; c = next()) {
            if (c < ' ') {
                throw expected("an escape sequence instead of a control character");
            }
            content.append(c == '\\' ? readEscape() : c);
        }
        return content.toString();
    }

    private char readEscape() {
        char kind = next();
        if (kind != 'u') {
            int index = ESCAPES.indexOf(kind);
            if (index < 0) {
                throw expected("an escape sequence");
            }
            return ESCAPED.charAt(index);
        }
        int code = 0;
        for (int i = 0; i < 4; i++) {
            char digit = next();
            if (!HexFormat.isHexDigit(digit)) {
                throw expected("a hexadecimal digit");
            }
            code = code * 16 + HexFormat.fromHexDigit(digit);
        }
        return (char) code;
    }

    private char next() {
        if (position == text.length()) {
            throw expected("the rest of a string");
        }
        return text.charAt(position++);
    }

    private void skipDigits(String expectation) {
        if (!skipAllOf("0123456789")) {
            throw expected(expectation);
        }
    }

    private void skipWhitespace() {
        skipAllOf(" \t\r\n");
    }

    private boolean skipAllOf(String characters) {
        boolean any = false;
        while (skipOneOf(characters)) {
            any = true;
        }
        return any;
    }

    private boolean skipOneOf(String characters) {
        return advanceIf(position < text.length() && characters.indexOf(text.charAt(position)) >= 0, 1);
    }

    private boolean skipLiteral(String literal) {
        return advanceIf(text.startsWith(literal, position), literal.length());
    }

    private boolean accept(char token) {
        skipWhitespace();
        return advanceIf(position < text.length() && text.charAt(position) == token, 1);
    }

    private boolean advanceIf(boolean matches, int length) {
        position += matches ? length : 0;
        return matches;
    }

    private void expect(char token) {
        if (!accept(token)) {
            throw expected("'" + token + "'");
        }
    }

    private void expectEnd() {
        skipWhitespace();
        if (position < text.length()) {
            throw expected("the end of the text");
        }
    }

    private IllegalArgumentException expected(String expectation) {
        return new IllegalArgumentException("invalid JSON at character " + position + ": expected " + expectation);
    }
}
