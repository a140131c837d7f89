package io.paddock.client.recipes;

import io.paddock.client.recipes.support.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Converts a {@link ServiceInstance} to and from the JSON of Curator's {@code JsonInstanceSerializer}. That format has no fields for the
 * load and the attributes, so they are stored in the extra field {@code paddock}, which Curator ignores.
 */
final class CuratorInstanceFormat {

    /** The fields of Curator's JSON that are mapped to attributes of the instance. The attribute's value is the field's JSON text. */
    private static final List<String> RAW_FIELDS = List.of("sslPort", "payload", "uriSpec");

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private CuratorInstanceFormat() {}

    /**
     * Returns whether the data starts like a JSON object. Paddock's own format for instances is line-based and starts with a key instead.
     */
    static boolean matches(byte[] data) {
        return data != null && text(data).stripLeading().startsWith("{");
    }

    /** Returns the instance, or an empty result if it is disabled. Throws {@link IllegalArgumentException} if the data is invalid. */
    static Optional<ServiceInstance> parse(String id, byte[] data) {
        Map<String, String> fields = Json.fields(text(data));
        if (!fields.containsKey("name") && !fields.containsKey("address")) {
            throw new IllegalArgumentException("the JSON object has neither \"name\" nor \"address\"");
        }
        if ("false".equals(fields.get("enabled"))) {
            return Optional.empty();
        }
        Map<String, String> extra = field(fields, "paddock", "{}", Json::fields);
        Map<String, String> attributes = new TreeMap<>();
        field(extra, "attributes", "{}", Json::fields)
                .forEach((key, value) -> attributes.put(key, Json.unquote(value)));
        for (String name : RAW_FIELDS) {
            if (fields.containsKey(name)) {
                // An attribute must not contain line breaks. In valid JSON they occur only between tokens.
                attributes.put(name, fields.get(name).replace('\n', ' ').replace('\r', ' '));
            }
        }
        return Optional.of(new ServiceInstance(
                id,
                field(fields, "address", "\"\"", Json::unquote),
                field(fields, "port", "0", Integer::valueOf),
                field(extra, "load", "0", Long::valueOf),
                attributes));
    }

    /**
     * Returns the instance as JSON. Throws {@link IllegalArgumentException} if an attribute that represents a Curator field has an invalid
     * value.
     */
    static byte[] format(String service, ServiceInstance instance, long registeredMs) {
        Map<String, String> attributes = new TreeMap<>(instance.attributes());
        boolean sslOnly = instance.port() == 0 && attributes.containsKey("sslPort");
        StringJoiner json = new StringJoiner(",", "{", "}")
                .add("\"name\":" + Json.quote(service))
                .add("\"id\":" + Json.quote(instance.id()))
                .add("\"address\":" + Json.quote(instance.host()))
                .add("\"port\":" + (sslOnly ? "null" : String.valueOf(instance.port())))
                .add("\"sslPort\":" + field(attributes, "sslPort", "null", CuratorInstanceFormat::portOrNull))
                .add("\"payload\":" + field(attributes, "payload", "null", Json::requireValue))
                .add("\"registrationTimeUTC\":" + registeredMs)
                .add("\"serviceType\":\"DYNAMIC\"")
                .add("\"uriSpec\":" + field(attributes, "uriSpec", "null", CuratorInstanceFormat::objectOrNull));
        RAW_FIELDS.forEach(attributes::remove);
        if (instance.load() != 0 || !attributes.isEmpty()) {
            StringJoiner others = new StringJoiner(",", "{", "}");
            attributes.forEach((key, value) -> others.add(Json.quote(key) + ":" + Json.quote(value)));
            json.add("\"paddock\":{\"load\":" + instance.load() + ",\"attributes\":" + others + "}");
        }
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static <T> T field(Map<String, String> fields, String name, String absent, Function<String, T> parser) {
        try {
            return parser.apply(fields.getOrDefault(name, absent));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("\"" + name + "\" must be an integer", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"" + name + "\" has " + e.getMessage(), e);
        }
    }

    private static String portOrNull(String text) {
        return text.equals("null") ? text : String.valueOf(Integer.parseInt(text));
    }

    private static String objectOrNull(String text) {
        if (!text.equals("null")) {
            Json.fields(text);
        }
        return text;
    }

    private static String text(byte[] data) {
        String text = new String(data, StandardCharsets.UTF_8);
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
