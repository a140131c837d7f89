package io.paddock.client.cli.output;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.jr.ob.JSON;

/**
 * Converts between JSON and records, maps, lists and scalars, for the shell and the tools. The components of a record are the fields of
 * its object, with the same names and in the same order. Thread-safe.
 */
public final class Json {

    private static final JSON MAPPER = JSON.builder()
            .enable(JSON.Feature.WRITE_NULL_PROPERTIES, JSON.Feature.WRITE_RECORD_FIELDS_IN_DECLARATION_ORDER)
            .disable(JSON.Feature.USE_IS_GETTERS)
            .build();

    private static final JsonFactory ASCII =
            JsonFactory.builder().highestNonEscapedChar('~').build();

    private Json() {}

    /** Returns the value on one line, with a line feed. */
    public static String line(Object value) {
        return text(value, MAPPER.tokenStreamFactory(), MAPPER);
    }

    /** Like {@link #line}, but in ASCII, which is the same in every locale. */
    public static String asciiLine(Object value) {
        return text(value, ASCII, MAPPER);
    }

    /** Like {@link #asciiLine}, but indented. */
    public static String asciiIndented(Object value) {
        return text(value, ASCII, MAPPER.with(JSON.Feature.PRETTY_PRINT_OUTPUT));
    }

    private static String text(Object value, TokenStreamFactory factory, ObjectWriteContext layout) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = factory.createGenerator(layout, text)) {
            MAPPER.write(value, json);
        }
        return text.append('\n').toString();
    }

    /** Converts the fields of a server's response to a record. It ignores unknown fields. A missing field becomes null, 0 or false. */
    public static <T extends Record> T bind(Class<T> type, Map<String, ?> fields) throws IOException {
        try (JsonParser json = MAPPER.tokenStreamFactory().createParser(MAPPER, line(fields))) {
            try {
                return MAPPER.beanFrom(type, json);
            } catch (JacksonException e) {
                throw new IOException(
                        "The response has an invalid value at "
                                + json.streamReadContext().pathAsPointer() + ".",
                        e);
            }
        }
    }

    /** Returns a parser for any number of values. It reports all failures as {@link JacksonException}, which is unchecked. */
    public static JsonParser parser(Reader text) {
        return MAPPER.tokenStreamFactory().createParser(MAPPER, text);
    }
}
