package io.paddock.server.journal;

import java.util.List;
import java.util.Map;

/**
 * The ephemeral znodes of a session.
 *
 * @param paths the paths of some of the znodes; a path may be truncated
 */
public record Ephemerals(long count, List<String> paths) {

    public static final Ephemerals NONE = new Ephemerals(0, List.of());

    public Ephemerals {
        paths = List.copyOf(paths);
    }

    static Ephemerals read(JsonObject json) {
        return new Ephemerals(json.number("ephemeral_count"), json.texts("ephemerals"));
    }

    public void addFields(Map<String, Object> fields) {
        fields.put("ephemeral_count", count);
        fields.put("ephemerals", paths);
    }
}
