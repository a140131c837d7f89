package io.paddock.server.command.access;

import io.paddock.common.Path;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import io.paddock.server.read.ZnodeFacts;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** One server's response to the admin command {@code access}. The request decides which fields the server sends. */
record Response(
        String mode,
        String fingerprint,
        String file,
        List<String> warnings,
        List<String> audited,
        List<String> networks,
        long since,
        long now,
        boolean incomplete,
        List<Client> clients,
        List<Client> filtered,
        List<List<String>> started,
        List<List<String>> connected,
        List<Granted> grants,
        List<Znode> znodes,
        Boolean allowed,
        String reason,
        List<Rule> rules) {

    record Client(List<String> identities, List<Use> paths) {
        Stream<Row> rows() {
            return paths.stream()
                    .map(use -> new Row(
                            identities,
                            use.path,
                            use.below,
                            use.actions.stream()
                                    .map(name -> Action.valueOf(name.toUpperCase(Locale.ROOT)))
                                    .toList(),
                            use.count));
        }
    }

    record Use(String path, boolean below, List<String> actions, long count) {}

    record Granted(String path, String identity, int permissions, boolean never_matches) {
        Grant grant() {
            return new Grant(Path.of(path), identity, permissions);
        }
    }

    record Znode(String path, String lifetime, int children, boolean open_acl) {
        ZnodeFacts facts() {
            return new ZnodeFacts(
                    Path.of(path), ZnodeFacts.Lifetime.valueOf(lifetime.toUpperCase(Locale.ROOT)), children, open_acl);
        }
    }

    record Rule(int line, String text) {}

    Response {
        // The explanation of a decision has none of these lists.
        clients = Objects.requireNonNullElse(clients, List.of());
        grants = Objects.requireNonNullElse(grants, List.of());
        znodes = Objects.requireNonNullElse(znodes, List.of());
    }

    boolean isEnforced() {
        return mode.equals("enforce");
    }

    /** Omits the grants for identities that no client can have. */
    List<Grant> effectiveGrants() {
        return grants.stream()
                .filter(grant -> !grant.never_matches)
                .map(Granted::grant)
                .toList();
    }
}
