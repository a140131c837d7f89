package io.paddock.server.json;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/** Reads a sequence of JSON objects as maps, lists, strings, longs, doubles and booleans. Owned by the reading thread. */
public final class JsonReader {

    /** The input is not the expected JSON. Any other {@link IOException} comes from the stream, or reports too large an object. */
    public static class Malformed extends IOException {
        private static final long serialVersionUID = 1L;

        private Malformed(String message, JacksonException cause) {
            super(message, cause);
        }
    }

    /** The input has another JSON value where an object must start. */
    public static final class NotAnObject extends Malformed {
        private static final long serialVersionUID = 1L;

        private NotAnObject() {
            super("expected an object", null);
        }
    }

    /** A value is inside more objects and arrays than the caller of {@link #parse} allows. */
    public static final class TooDeep extends Malformed {
        private static final long serialVersionUID = 1L;

        private TooDeep() {
            super("a value is nested too deeply", null);
        }
    }

    private static final int STREAM_DEPTH_MAX = 100;

    private final JsonParser json;
    private final int objectBytesMax;
    private final int depthMax;
    private long objectStart;

    private JsonReader(JsonParser json, int objectBytesMax, int depthMax) {
        this.json = json;
        this.objectBytesMax = objectBytesMax;
        this.depthMax = depthMax;
    }

    /** Returns a reader for a stream of any length, with a size limit for each object. The caller closes the stream. */
    public static JsonReader of(InputStream in, int objectBytesMax) throws IOException {
        JsonFactory factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(objectBytesMax)
                        .maxNameLength(objectBytesMax)
                        .maxNestingDepth(STREAM_DEPTH_MAX)
                        .build())
                .build();
        try {
            return new JsonReader(
                    factory.createParser(ObjectReadContext.empty(), in), objectBytesMax, STREAM_DEPTH_MAX);
        } catch (JacksonException e) {
            throw checked(e);
        }
    }

    /**
     * Parses the first object in the given bytes, and ignores the rest. Jackson's default limits apply to names and strings.
     *
     * @param depthMax the maximum number of objects and arrays around a value
     */
    public static Map<String, Object> parse(byte[] bytes, int from, int length, int depthMax) throws IOException {
        try (JsonParser json = Jackson.parser(bytes, from, length)) {
            Map<String, Object> fields = new JsonReader(json, Integer.MAX_VALUE, depthMax).next();
            if (fields == null) {
                throw new NotAnObject();
            }
            return fields;
        } catch (JacksonException e) {
            throw checked(e);
        }
    }

    /** Returns null at the end of the input. */
    public Map<String, Object> next() throws IOException {
        try {
            JsonToken first = json.nextToken();
            if (first != null && first != JsonToken.START_OBJECT) {
                throw new NotAnObject();
            }
            objectStart = json.currentLocation().getByteOffset();
            return first == null ? null : object(0);
        } catch (JacksonException e) {
            throw checked(e);
        }
    }

    private static IOException checked(JacksonException e) {
        return e instanceof JacksonIOException wrapper ? wrapper.getCause() : new Malformed(e.getOriginalMessage(), e);
    }

    private Map<String, Object> object(int depth) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            fields.put(name, value(json.nextToken(), depth + 1));
        }
        return fields;
    }

    private Object value(JsonToken token, int depth) throws IOException {
        if (json.currentLocation().getByteOffset() - objectStart > objectBytesMax) {
            throw new IOException("a JSON value has more than " + objectBytesMax + " bytes");
        } else if (depth > depthMax) {
            throw new TooDeep();
        }
        return switch (token) {
            case START_OBJECT -> object(depth);
            case START_ARRAY -> array(depth);
            case VALUE_STRING -> json.getString();
            case VALUE_NUMBER_INT -> Long.valueOf(json.getLongValue());
            case VALUE_NUMBER_FLOAT -> Double.valueOf(json.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> Boolean.valueOf(json.getBooleanValue());
            default -> null;
        };
    }

    private List<Object> array(int depth) throws IOException {
        List<Object> elements = new ArrayList<>();
        for (JsonToken token = json.nextToken(); token != JsonToken.END_ARRAY; token = json.nextToken()) {
            elements.add(value(token, depth + 1));
        }
        return elements;
    }
}
