package io.paddock.server.journal;

import io.paddock.server.json.Jackson;
import io.paddock.server.json.JsonReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** A parsed JSON object. Each accessor throws {@link IllegalArgumentException} if its field is missing or has another type. */
record JsonObject(Map<?, ?> values) {

    private static final int DEPTH_MAX = 8;

    /** About the year 6400. Sums and differences of such times cannot overflow. */
    private static final long MS_MAX = 1L << 47;

    static JsonObject parse(byte[] bytes, int from, int length) {
        try {
            return new JsonObject(JsonReader.parse(bytes, from, length, DEPTH_MAX));
        } catch (JsonReader.NotAnObject e) {
            throw new IllegalArgumentException("the text is not a JSON object", e);
        } catch (JsonReader.TooDeep e) {
            throw new IllegalArgumentException("the JSON text is incomplete or nested too deeply", e);
        } catch (IOException malformed) {
            throw new IllegalArgumentException("the text is not valid JSON", malformed);
        }
    }

    /** Parses a response of the AdminServer, and throws its error if it has one. */
    static JsonObject parseResponse(byte[] body) {
        JsonObject response = parse(body, 0, body.length);
        if (response.has("error")) {
            throw new IllegalArgumentException(response.text("error"));
        }
        return response;
    }

    /** Writes one line of UTF-8. The values are strings, numbers, booleans, null and lists of these. */
    static byte[] encode(Map<String, Object> fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (JsonGenerator json = Jackson.generator(bytes)) {
            json.writeStartObject();
            for (Map.Entry<String, Object> field : fields.entrySet()) {
                json.writeName(field.getKey());
                if (field.getValue() instanceof List<?> elements) {
                    json.writeStartArray();
                    for (Object element : elements) {
                        Jackson.writeScalar(json, element);
                    }
                    json.writeEndArray();
                } else {
                    Jackson.writeScalar(json, field.getValue());
                }
            }
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    static String nameOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    boolean has(String name) {
        return values.get(name) != null;
    }

    String text(String name) {
        return as(String.class, name, values.get(name));
    }

    boolean flag(String name) {
        return as(Boolean.class, name, values.get(name));
    }

    long number(String name) {
        return as(Long.class, name, values.get(name));
    }

    double real(String name) {
        return as(Number.class, name, values.get(name)).doubleValue();
    }

    /** Returns a time or a duration in ms. */
    long ms(String name) {
        long ms = number(name);
        if (ms < -MS_MAX || ms > MS_MAX) {
            throw new IllegalArgumentException("the field " + name + " is out of range");
        }
        return ms;
    }

    long session() {
        return SessionId.parse(text("session"));
    }

    /** Returns the enum constant that a field names; empty for a name that a later release has added. */
    <T extends Enum<T>> Optional<T> constant(String name, T[] constants) {
        String text = text(name);
        return Stream.of(constants).filter(each -> nameOf(each).equals(text)).findFirst();
    }

    List<String> texts(String name) {
        return list(String.class, name);
    }

    List<JsonObject> objects(String name) {
        return list(Map.class, name).stream().map(JsonObject::new).toList();
    }

    private <T> List<T> list(Class<T> type, String name) {
        List<?> elements = as(List.class, name, values.get(name));
        return elements.stream().map(element -> as(type, name, element)).toList();
    }

    private static <T> T as(Class<T> type, String name, Object value) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("the field " + name + " is missing or has the wrong type");
        }
        return type.cast(value);
    }
}
