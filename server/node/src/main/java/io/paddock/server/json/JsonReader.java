package io.paddock.server.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a sequence of JSON objects as maps, lists, strings, longs, doubles and booleans. Owned by the reading thread. */
public final class JsonReader {

    /** The input has another JSON value where an object must start. */
    public static final class NotAnObject extends JsonParseException {
        private static final long serialVersionUID = 1L;

        private NotAnObject(JsonParser json) {
            super(json, "expected an object");
        }
    }

    /** A value is inside more objects and arrays than the caller of {@link #parse} allows. */
    public static final class TooDeep extends JsonParseException {
        private static final long serialVersionUID = 1L;

        private TooDeep(JsonParser json) {
            super(json, "a value is nested too deeply");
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
        return new JsonReader(factory.createParser(in), objectBytesMax, STREAM_DEPTH_MAX);
    }

    /**
     * Parses the first object in the given bytes, and ignores the rest. Jackson's default limits apply to names and strings.
     *
     * @param depthMax the maximum number of objects and arrays around a value
     */
    public static Map<String, Object> parse(byte[] bytes, int from, int length, int depthMax) throws IOException {
        try (JsonParser json = Jackson.FACTORY.createParser(bytes, from, length)) {
            Map<String, Object> fields = new JsonReader(json, Integer.MAX_VALUE, depthMax).next();
            if (fields == null) {
                throw new NotAnObject(json);
            }
            return fields;
        }
    }

    /** Returns null at the end of the input. */
    public Map<String, Object> next() throws IOException {
        JsonToken first = json.nextToken();
        if (first != null && first != JsonToken.START_OBJECT) {
            throw new NotAnObject(json);
        }
        objectStart = json.currentLocation().getByteOffset();
        return first == null ? null : object(0);
    }

    private Map<String, Object> object(int depth) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            fields.put(name, value(json.nextToken(), depth + 1));
        }
        return fields;
    }

    private Object value(JsonToken token, int depth) throws IOException {
        if (json.currentLocation().getByteOffset() - objectStart > objectBytesMax) {
            throw new IOException("a JSON value has more than " + objectBytesMax + " bytes");
        } else if (depth > depthMax) {
            throw new TooDeep(json);
        }
        return switch (token) {
            case START_OBJECT -> object(depth);
            case START_ARRAY -> array(depth);
            case VALUE_STRING -> json.getText();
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
