package io.paddock.client.cli.output;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Converts between JSON and records, maps, lists and scalars, for the shell and the tools. The components of a record are the fields of
 * its object, with the same names and in the same order. Thread-safe.
 */
public final class Json {

    private static final JSON MAPPER = JSON.builder()
            .enable(JSON.Feature.WRITE_NULL_PROPERTIES, JSON.Feature.WRITE_RECORD_FIELDS_IN_DECLARATION_ORDER)
            .disable(JSON.Feature.USE_IS_GETTERS)
            .build();

    private Json() {}

    /** Returns the value on one line, with a line feed. */
    public static String line(Object value) {
        return text(value, json -> {});
    }

    /** Like {@link #line}, but in ASCII, which is the same in every locale. */
    public static String asciiLine(Object value) {
        return text(value, json -> json.setHighestNonEscapedChar('~'));
    }

    /** Like {@link #line}, but {@code layout} configures the generator first. */
    public static String text(Object value, Consumer<JsonGenerator> layout) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = MAPPER.getStreamingFactory().createGenerator(text)) {
            layout.accept(json);
            MAPPER.write(value, json);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write JSON to a string", e);
        }
        return text.append('\n').toString();
    }

    /** Converts the fields of a server's response to a record. It ignores unknown fields. A missing field becomes null, 0 or false. */
    public static <T extends Record> T bind(Class<T> type, Map<String, ?> fields) throws IOException {
        try (JsonParser json = MAPPER.getStreamingFactory().createParser(line(fields))) {
            try {
                return MAPPER.beanFrom(type, json);
            } catch (JsonProcessingException e) {
                throw new IOException(
                        "The response has an invalid value at "
                                + json.getParsingContext().pathAsPointer() + ".",
                        e);
            }
        }
    }

    /** Returns a parser for any number of values. */
    public static JsonParser parser(Reader text) throws IOException {
        return MAPPER.getStreamingFactory().createParser(text);
    }
}
