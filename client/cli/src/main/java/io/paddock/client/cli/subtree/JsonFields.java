package io.paddock.client.cli.subtree;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.paddock.client.cli.command.CommandFailure;
import io.paddock.client.cli.command.PathCheck;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Reads the fields of one JSON object without converting between types. Each error names the field, its value and what was expected.
 *
 * <p>Owned by the thread that reads.
 */
final class JsonFields {

    private static final int QUOTED_CHARS_MAX = 80;

    /** Tools that keep numbers as doubles write larger ones inexactly. */
    private static final long EXACT_MAX = 1L << 53;

    private final JsonParser json;
    private final Set<String> seen = new HashSet<>();
    private String name;

    /** The parser is at the start of the object. */
    JsonFields(JsonParser json) {
        this.json = json;
    }

    /** Moves to the value of the next field. Returns false at the end of the object. */
    boolean next() throws IOException {
        if (json.nextToken() != JsonToken.FIELD_NAME) {
            return false;
        }
        name = json.currentName();
        if (!seen.add(name)) {
            throw new IOException(quote(name) + " appears twice; remove one");
        }
        json.nextToken();
        return true;
    }

    String name() {
        return name;
    }

    boolean isNull() {
        return json.currentToken() == JsonToken.VALUE_NULL;
    }

    String text(String expected) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw invalid(expected);
        }
        String text = json.getText();
        // UTF-8 cannot encode half a pair, and Java would store a question mark.
        if (text.codePoints().anyMatch(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
            throw new IOException(
                    quote(name) + " has half of a surrogate pair, such as \\ud83d; expected Unicode text");
        }
        return text;
    }

    String oneOf(String first, String second) throws IOException {
        String expected = quote(first) + " or " + quote(second);
        String text = text(expected);
        if (!text.equals(first) && !text.equals(second)) {
            throw invalid(expected);
        }
        return text;
    }

    String path() throws IOException {
        String expected = "a znode path such as \"/a/b\"";
        try {
            return PathCheck.valid(text(expected));
        } catch (CommandFailure e) {
            throw invalid(expected);
        }
    }

    boolean bool() throws IOException {
        if (!json.currentToken().isBoolean()) {
            throw invalid("true or false");
        }
        return json.getBooleanValue();
    }

    long number() throws IOException {
        return number(-EXACT_MAX, EXACT_MAX);
    }

    int int32() throws IOException {
        return (int) number(Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private long number(long min, long max) throws IOException {
        if (!json.currentToken().isNumeric() || json.getDoubleValue() % 1 != 0) {
            throw invalid("a whole number");
        }
        long number = (long) json.getDoubleValue();
        if (number < min || number > max) {
            throw invalid("a number from " + min + " to " + max);
        }
        return number;
    }

    IOException unknown(String expected) {
        return new IOException(quote(name) + " is not a known field; expected " + expected);
    }

    IOException invalid(String expected) throws IOException {
        String value = switch (json.currentToken()) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "a list";
            case VALUE_STRING -> quote(json.getText());
            default -> json.getText();
        };
        return new IOException(quote(name) + " is " + value + "; expected " + expected);
    }

    static String quote(String text) {
        String shown = text.length() > QUOTED_CHARS_MAX ? text.substring(0, QUOTED_CHARS_MAX) + "..." : text;
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(shown)) + '"';
    }
}
