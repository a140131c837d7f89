package io.paddock.server.command.access;

import io.paddock.common.Path;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import io.paddock.server.read.ZnodeFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** One server's response to the admin command {@code access}. Some lists depend on the request, so a missing list is treated as empty. */
record Response(String server, Map<String, Object> fields) {
    String text(String name) {
        return String.valueOf(fields.get(name));
    }

    <T> List<T> list(String name, Class<T> type) {
        return cast(fields.get(name), type);
    }

    boolean isEnforced() {
        return text("mode").equals("enforce");
    }

    Instant since() {
        return Instant.ofEpochMilli((Long) fields.get("since"));
    }

    Duration observed() {
        return Duration.between(since(), Instant.ofEpochMilli((Long) fields.get("now")));
    }

    List<String> audited() {
        return list("audited", String.class);
    }

    List<List<String>> clients(String name) {
        return list(name, Object.class).stream()
                .map(client -> cast(client, String.class))
                .toList();
    }

    List<Row> rows(String table) {
        List<Row> rows = new ArrayList<>();
        for (Map<?, ?> client : list(table, Map.class)) {
            List<String> identities = cast(client.get("identities"), String.class);
            for (Map<?, ?> use : cast(client.get("paths"), Map.class)) {
                List<Action> actions = cast(use.get("actions"), String.class).stream()
                        .map(name -> Action.valueOf(name.toUpperCase(Locale.ROOT)))
                        .toList();
                rows.add(new Row(identities, (String) use.get("path"), (Boolean) use.get("below"), actions, (Long)
                        use.get("count")));
            }
        }
        return rows;
    }

    List<Grant> grants() {
        return list("grants", Map.class).stream().map(Response::grant).toList();
    }

    /** Omits the grants for identities that no client can have. */
    List<Grant> effectiveGrants() {
        return list("grants", Map.class).stream()
                .filter(grant -> !(Boolean) grant.get("never_matches"))
                .map(Response::grant)
                .toList();
    }

    private static Grant grant(Map<?, ?> grant) {
        return new Grant(
                Path.of((String) grant.get("path")),
                (String) grant.get("identity"),
                ((Long) grant.get("permissions")).intValue());
    }

    List<ZnodeFacts> znodes() {
        return list("znodes", Map.class).stream()
                .map(znode -> new ZnodeFacts(
                        Path.of((String) znode.get("path")),
                        ZnodeFacts.Lifetime.valueOf(((String) znode.get("lifetime")).toUpperCase(Locale.ROOT)),
                        ((Long) znode.get("children")).intValue(),
                        (Boolean) znode.get("open_acl")))
                .toList();
    }

    private static <T> List<T> cast(Object values, Class<T> type) {
        return values == null
                ? List.of()
                : ((List<?>) values).stream().map(type::cast).toList();
    }
}
