package io.paddock.server.admin.policy;

import io.netty.util.NetUtil;
import io.paddock.common.AuthId;
import io.paddock.common.Path;
import io.paddock.server.access.Identities;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Grants;
import io.paddock.server.policy.Observations;
import io.paddock.server.policy.Policy;
import io.paddock.server.policy.PolicyGuard;
import io.paddock.server.policy.Subject;
import io.paddock.server.read.ZnodeFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * Runs the admin command {@code access}, which reports on the access policy ({@code accessPolicyFile}). The command lists either the paths
 * that clients have used or the requests that the policy has refused. It can also explain the decision for one request. It may block. An
 * invalid parameter causes an {@link IllegalArgumentException} with a message for the user.
 */
public final class AccessCommand {
    private static final int PATHS_PER_QUERY = 256;
    private static final int ZNODES_MAX = 100_000;

    private AccessCommand() {}

    /** The view is null if the server has no policy. */
    @SuppressWarnings("MixedMutabilityReturnType") // Callers only read the result.
    public static Map<String, Object> run(PolicyView view, Map<String, List<String>> parameters) {
        if (view == null) {
            return Map.of("mode", "none");
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("mode", view.policy().mode());
        fields.put("fingerprint", view.policy().fingerprint());
        fields.put("file", view.file());
        fields.put("reload_error", view.reloadError());
        fields.put("warnings", view.policy().warnings());
        fields.put(
                "audited",
                view.policy().audited().stream().map(Policy::withoutHash).toList());
        if (Stream.of("identity", "action", "path").anyMatch(parameters::containsKey)) {
            explain(view, parameters, fields);
            return fields;
        }
        String show = single(parameters, "show", "refused");
        boolean used = show.equals("used");
        require(used || show.equals("refused"), "The parameter show must be refused or used");
        List<PolicyGuard.Report> reports = view.reports().get();
        List<Observations.Table> tables = reports.stream()
                .map(report -> used ? report.used() : report.refused())
                .toList();
        fields.put("since", used ? view.startedMs() : view.changedMs());
        fields.put("incomplete", tables.stream().anyMatch(Observations.Table::incomplete));
        fields.put("clients", clients(tables));
        if (single(parameters, "details", "false").equals("true")) {
            addDetails(view, reports, used, fields);
        }
        return fields;
    }

    /** Adds the data that {@code paddock access} needs to draft a policy, and to check whether the applications can start under it. */
    private static void addDetails(
            PolicyView view, List<PolicyGuard.Report> reports, boolean used, Map<String, Object> fields) {
        fields.put("now", System.currentTimeMillis());
        fields.put("networks", view.policy().networks().stream().map(AuthId::id).toList());
        fields.put(
                "grants",
                view.policy().rules().stream()
                        .map(rule -> fields(view.policy(), rule))
                        .toList());
        Stream<Path> paths = view.policy().rules().stream().map(Policy.Rule::prefix);
        fields.put(
                "started",
                reports.stream()
                        .flatMap(report -> report.started().stream())
                        .distinct()
                        .toList());
        fields.put(
                "connected",
                view.source().auditedSessions().values().stream()
                        .map(Subject::names)
                        .distinct()
                        .toList());
        if (used) {
            paths = Stream.concat(
                    paths,
                    reports.stream()
                            .flatMap(report -> report.used().rows().stream())
                            .map(row -> Path.of(row.path())));
        } else {
            fields.put(
                    "filtered",
                    clients(reports.stream().map(PolicyGuard.Report::filtered).toList()));
        }
        Set<ZnodeFacts> znodes = znodes(view.source(), paths);
        fields.put("znodes", znodes.stream().map(AccessCommand::fields).toList());
        if (znodes.size() >= ZNODES_MAX) {
            fields.put("incomplete", true);
        }
    }

    /** Describes these paths and their ancestors. Short paths come first, because they matter most. */
    private static Set<ZnodeFacts> znodes(PolicySource source, Stream<Path> paths) {
        List<Path> all = paths.filter(Path::isValid)
                .flatMap(path -> Stream.iterate(path, Objects::nonNull, each -> each.isRoot() ? null : each.parent()))
                .distinct()
                .sorted(Comparator.comparingInt(Path::length))
                .toList();
        Set<ZnodeFacts> found = new LinkedHashSet<>();
        for (int from = 0; from < all.size() && found.size() < ZNODES_MAX; from += PATHS_PER_QUERY) {
            found.addAll(source.znodes(all.subList(from, Math.min(all.size(), from + PATHS_PER_QUERY))));
        }
        return found;
    }

    /** Merges the tables by client, because a client can have connections on several event loops. */
    private static List<Map<String, Object>> clients(List<Observations.Table> tables) {
        Comparator<Observations.Row> byPath =
                Comparator.comparing(Observations.Row::path).thenComparing(Observations.Row::below);
        Map<List<String>, Map<Observations.Row, Observations.Row>> clients = new LinkedHashMap<>();
        for (Observations.Table table : tables) {
            for (Observations.Row row : table.rows()) {
                clients.computeIfAbsent(row.identities(), first -> new TreeMap<>(byPath))
                        .merge(row, row, Observations.Row::plus);
            }
        }
        List<Map<String, Object>> all = new ArrayList<>();
        clients.forEach((identities, rows) -> all.add(Map.of(
                "identities",
                identities,
                "paths",
                rows.values().stream().map(AccessCommand::fields).toList())));
        return all;
    }

    private static Map<String, Object> fields(Observations.Row row) {
        List<String> actions = row.actions().stream().map(Action::text).toList();
        return Map.of("path", row.path(), "below", row.below(), "actions", actions, "count", row.count());
    }

    private static Map<String, Object> fields(Policy policy, Policy.Rule rule) {
        return Map.of(
                "path",
                rule.prefix().toString(),
                "identity",
                Policy.withoutHash(rule.identity()),
                "permissions",
                rule.permissions(),
                "never_matches",
                policy.neverMatches(rule.identity()));
    }

    private static Map<String, Object> fields(ZnodeFacts znode) {
        String lifetime = znode.lifetime().name().toLowerCase(Locale.ROOT);
        return Map.of(
                "path",
                znode.path().toString(),
                "lifetime",
                lifetime,
                "children",
                znode.children(),
                "open_acl",
                znode.openAcl());
    }

    /** Evaluates one request as if the policy were enforced and not only audited, ignoring the ACLs, and adds the reason for the decision. */
    private static void explain(PolicyView view, Map<String, List<String>> parameters, Map<String, Object> fields) {
        List<AuthId> clientIdentities = parameters.getOrDefault("identity", List.of()).stream()
                .flatMap(text -> identities(view, text))
                .filter(identity -> !view.policy().neverMatches(identity))
                .toList();
        List<String> actions = Stream.of(Action.values()).map(Action::text).toList();
        String name = single(parameters, "action", "");
        require(actions.contains(name), "The parameter action must be one of " + String.join(", ", actions));
        Action action = Action.valueOf(name.toUpperCase(Locale.ROOT));
        Path path = Path.of(single(parameters, "path", "/"));
        require(path.isValid(), "The parameter path is not a znode path: " + path.problem());

        Policy policy = view.policy();
        Grants grants = policy.grantsOf(clientIdentities);
        List<Policy.Rule> rules = policy.rulesFor(clientIdentities, action, path);
        boolean hasAddress =
                clientIdentities.stream().anyMatch(identity -> identity.scheme().equals("ip"));
        boolean admitted = policy.admits(clientIdentities) || (!hasAddress && action != Action.CONNECT);
        boolean allowed = admitted && (action == Action.CONNECT || grants.allows(action, path));
        String reason;
        if (!admitted || action == Action.CONNECT) {
            reason = "network";
        } else if (grants.isUnrestricted()) {
            reason = "super_user";
        } else if (!allowed) {
            reason = "no_grant";
        } else if (rules.isEmpty()) {
            reason = "public";
        } else {
            reason = rules.stream().anyMatch(rule -> rule.prefix().isPrefixOf(path)) ? "grant" : "ancestor";
        }
        fields.put("allowed", allowed);
        fields.put("reason", reason);
        fields.put(
                "rules",
                rules.stream()
                        .map(rule -> Map.of("line", rule.line(), "text", rule.toString()))
                        .toList());
    }

    /**
     * Parses an identity. A digest user without a hash means that user with the correct password. An X.509 subject may use any valid
     * spelling.
     */
    private static Stream<AuthId> identities(PolicyView view, String text) {
        String[] parts = text.split(":", 2);
        require(parts.length == 2, "The parameter identity must have the form SCHEME:ID, such as ip:10.0.0.5");
        AuthId written = new AuthId(parts[0], parts[1]);
        boolean isMisspelled = parts[0].equals("x509") && view.policy().neverMatches(written);
        AuthId given = isMisspelled ? new AuthId("x509", new X500Principal(parts[1]).getName()) : written;
        require(
                !parts[0].equals("ip") || NetUtil.createByteArrayFromIpAddressString(parts[1]) != null,
                "An identity of the scheme ip must be one IP address");
        Predicate<AuthId> matchesGiven = known -> known.equals(given)
                || (parts[0].equals("digest")
                        && known.scheme().equals("digest")
                        && known.id().startsWith(parts[1] + ":"));
        return view.superUsers().stream().anyMatch(matchesGiven)
                ? Stream.of(Identities.SUPER)
                : Stream.concat(
                        Stream.of(given),
                        view.policy().rules().stream()
                                .map(Policy.Rule::identity)
                                .filter(matchesGiven)
                                .distinct());
    }

    private static String single(Map<String, List<String>> parameters, String name, String fallback) {
        List<String> values = parameters.getOrDefault(name, List.of(fallback));
        require(values.size() == 1, "The parameter " + name + " may be given only once");
        return values.get(0);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
