package io.paddock.server.remote;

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

/** Reads a sequence of JSON objects as maps, lists, strings, longs, doubles and booleans. Used by one thread. */
final class JsonReader {

    private final JsonParser json;
    private final int objectBytesMax;
    private long objectStart;

    JsonReader(InputStream in, int objectBytesMax) throws IOException {
        this.objectBytesMax = objectBytesMax;
        this.json = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(objectBytesMax)
                        .maxNameLength(objectBytesMax)
                        .maxNestingDepth(100)
                        .build())
                .build()
                .createParser(in);
    }

    /** Returns null at the end of the input. */
    Map<String, Object> next() throws IOException {
        JsonToken first = json.nextToken();
        if (first != null && first != JsonToken.START_OBJECT) {
            throw new JsonParseException(json, "expected an object");
        }
        objectStart = json.currentLocation().getByteOffset();
        return first == null ? null : object();
    }

    private Map<String, Object> object() throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            fields.put(name, value(json.nextToken()));
        }
        return fields;
    }

    private Object value(JsonToken token) throws IOException {
        if (json.currentLocation().getByteOffset() - objectStart > objectBytesMax) {
            throw new IOException("a JSON value has more than " + objectBytesMax + " bytes");
        }
        return switch (token) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> json.getText();
            case VALUE_NUMBER_INT -> Long.valueOf(json.getLongValue());
            case VALUE_NUMBER_FLOAT -> Double.valueOf(json.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> Boolean.valueOf(json.getBooleanValue());
            default -> null;
        };
    }

    private List<Object> array() throws IOException {
        List<Object> elements = new ArrayList<>();
        for (JsonToken token = json.nextToken(); token != JsonToken.END_ARRAY; token = json.nextToken()) {
            elements.add(value(token));
        }
        return elements;
    }
}
