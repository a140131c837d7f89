package io.paddock.server.command.access;

import io.paddock.common.AuthId;
import io.paddock.server.access.AccessRules;
import io.paddock.server.access.AuthOptions;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups the clients that the servers have observed into applications, for {@link Draft}. A client is represented by the list of its
 * identities. Clients are grouped as {@code --app} specifies, or else by their most specific identity.
 *
 * @param named the {@code NAME=ID} values of {@code --app}
 * @param ignored the identities given with {@code --ignore}
 */
record Applications(List<String> named, List<String> ignored) {
    /**
     * @param grantees the identities that receive the application's grants
     * @param clients each client is a list of identities
     */
    record Application(String name, Set<String> grantees, List<List<String>> clients, List<Row> rows) {}

    private static final AccessRules SCHEMES = new AccessRules(AuthOptions.DEFAULT);
    /**
     * Identity patterns, most specific first. Certificates rank low, because several applications may share a host's certificate. Digest
     * users rank low, because any client can claim a user name.
     */
    private static final List<String> PREFERRED =
            List.of("sasl:.+", "(?!ip:|digest:|x509:)[^:]+:.+", "x509:.+", "digest:.*", "ip:.+");

    Applications {
        if (!named.stream().allMatch(app -> app.matches("[^=:]+=(?!digest:).+") && isValid(app.split("=", 2)[1]))
                || !ignored.stream().allMatch(Applications::isValid)) {
            throw new UsageError("Expected values such as --app kafka=ip:10.0.1.0/24 and --ignore x509:CN=monitor."
                    + " In --app, name a digest user by its addresses.");
        }
    }

    List<Application> of(List<Row> rows) {
        Map<List<String>, List<Row>> clients = rows.stream().collect(Collectors.groupingBy(Row::identities));
        Map<String, Application> byName = new TreeMap<>();
        clients.forEach((seen, own) -> {
            // A client may restore its watches before it authenticates.
            List<List<String>> authenticated = clients.keySet().stream()
                    .filter(other -> other.size() > seen.size() && other.containsAll(seen))
                    .toList();
            boolean isBeforeAuthentication =
                    authenticated.size() == 1 && own.stream().allMatch(Applications::onlyRestoresWatches);
            List<String> client = isBeforeAuthentication ? authenticated.get(0) : seen;
            if (!ignores(client)) {
                String[] label = nameAndGrantee(client);
                Application app = byName.computeIfAbsent(
                        label[0], name -> new Application(name, new TreeSet<>(), new ArrayList<>(), new ArrayList<>()));
                app.grantees.add(label[1]);
                app.clients.add(client);
                app.rows.addAll(own);
            }
        });
        for (String app : named) { // Include standby hosts, which may have sent no request yet.
            String[] label = app.split("=", 2);
            Stream.ofNullable(byName.get(label[0])).forEach(observed -> observed.grantees.add(label[1]));
        }
        return List.copyOf(byName.values());
    }

    boolean ignores(List<String> client) {
        return ignored.stream().anyMatch(identity -> matches(identity, client));
    }

    /**
     * Returns the name of the client's application, and the identity that receives the grants. The servers do not reveal password hashes,
     * so a digest user's grants go to its IP address.
     */
    private String[] nameAndGrantee(List<String> client) {
        List<String> ranked = PREFERRED.stream()
                .flatMap(pattern -> client.stream().filter(identity -> identity.matches("(?s)" + pattern)))
                .toList();
        String best = ranked.get(0);
        String grantee = best.startsWith("digest:") ? ranked.get(ranked.size() - 1) : best;
        return named.stream()
                .map(app -> app.split("=", 2))
                .filter(label -> matches(label[1], client))
                .findFirst()
                .orElse(new String[] {best.equals(grantee) ? best : best + " at " + grantee, grantee});
    }

    static boolean onlyRestoresWatches(Row row) {
        return row.actions().equals(List.of(Action.RESTORE_WATCH));
    }

    static boolean matches(String identity, List<String> client) {
        Stream<AuthId> addresses =
                client.stream().filter(own -> own.startsWith("ip:")).map(Applications::address);
        return identity.startsWith("ip:")
                ? SCHEMES.names(address(identity), addresses.toList())
                : client.contains(identity);
    }

    private static boolean isValid(String identity) {
        return identity.startsWith("ip:") ? SCHEMES.isValid(address(identity)) : identity.matches("[\\w.-]+:.+");
    }

    private static AuthId address(String identity) {
        return new AuthId("ip", identity.substring("ip:".length()));
    }
}
