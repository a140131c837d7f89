package io.paddock.server.command.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.server.command.servers.ServerOptions;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import io.paddock.server.remote.Members;
import io.paddock.server.remote.PolicyComparison;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paddock access}. Used once, by the main thread. */
@Command(name = "access", header = "Show what the access policy refuses, or draft a policy")
public final class AccessCommand implements Subcommand {
    @Option(names = "--draft", description = "Print a policy for the observed requests.")
    boolean draft;

    @Option(names = "--app", paramLabel = "NAME=ID", description = "Draft these identities as one application.")
    List<String> apps = new ArrayList<>();

    @Option(names = "--ignore", paramLabel = "ID", description = "Leave this identity out of the draft.")
    List<String> ignored = new ArrayList<>();

    @Option(
            names = "--explain",
            arity = "3..*",
            paramLabel = "ACTION PATH ID...",
            hideParamSyntax = true,
            description = "Explain one decision, such as: write /app ip:10.0.0.5")
    List<String> question = new ArrayList<>();

    @Mixin
    ServerOptions servers;

    @Option(names = "--json", description = "Print each server's response as JSON.")
    boolean json;

    private final Map<String, Map<String, Object>> responses = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    @Override
    public Exit run(Terminal terminal) throws IOException, InterruptedException {
        if (draft ? json || !question.isEmpty() : !apps.isEmpty() || !ignored.isEmpty()) {
            throw new UsageError("--app and --ignore need --draft, which excludes --explain and --json.");
        }
        Applications applications = new Applications(apps, ignored);
        ask(servers.members(terminal));
        if (responses.isEmpty()) {
            warnings.forEach(terminal::note);
            throw new IOException("No server has reported on an access policy. See docs/security/secure-ensemble.md.");
        }
        List<Row> rows = question.isEmpty() ? rows() : List.of();
        if (draft) {
            printDraft(terminal, new Draft(applications.of(rows)));
        } else if (json) {
            terminal.json(new TreeMap<>(Map.of("servers", responses, "warnings", warnings)));
        } else if (question.isEmpty()) {
            printRefusals(terminal, rows);
        } else {
            responses.forEach((server, response) -> printDecision(terminal, server, response));
        }
        warnings.forEach(terminal::warn);
        // Clients may restore watches before they authenticate. A watch that loses events has a row for them.
        boolean refuses = !draft && rows.stream().anyMatch(row -> !Applications.onlyRestoresWatches(row));
        return refuses || anyReports("allowed", false) || !warnings.isEmpty() ? Exit.WARNING : Exit.OK;
    }

    private void ask(Members members) throws InterruptedException {
        StringBuilder query = new StringBuilder(draft ? "access?show=used" : "access?show=refused");
        for (int i = 0; i < question.size(); i++) {
            query.append(i == 0 ? "&action=" : i == 1 ? "&path=" : "&identity=");
            query.append(URLEncoder.encode(question.get(i), UTF_8));
        }
        warnings.addAll(PolicyComparison.problems(members.list()));
        for (var result : members.askAll(admin -> admin.get(query.toString(), Map.of()))) {
            String name = result.member().name();
            if (result.failure() != null) {
                warnings.add(
                        "The result lacks " + name + ": " + result.failure().getMessage());
            } else if (result.value().get("fingerprint") == null) {
                warnings.add("The result lacks " + name + ", which has no accessPolicyFile.");
            } else {
                responses.put(name, result.value());
            }
        }
        if (anyReports("incomplete", true)) {
            warnings.add("The observations are incomplete: a server has seen more clients or paths than it can keep.");
        }
    }

    private boolean anyReports(String field, Object value) {
        return responses.values().stream().anyMatch(response -> value.equals(response.get(field)));
    }

    private List<Row> rows() {
        Map<String, Row> merged = new TreeMap<>();
        for (Map<String, Object> response : responses.values()) {
            for (Map<?, ?> client : list(response, "clients", Map.class)) {
                List<String> who = list(client, "identities", String.class);
                for (Map<?, ?> use : list(client, "paths", Map.class)) {
                    List<Action> actions = list(use, "actions", String.class).stream()
                            .map(name -> Action.valueOf(name.toUpperCase(Locale.ROOT)))
                            .toList();
                    boolean below = (Boolean) use.get("below");
                    Row row = new Row(who, (String) use.get("path"), below, actions, (Long) use.get("count"));
                    merged.merge(who + "\0" + row.path() + "\0" + below, row, Row::plus);
                }
            }
        }
        return List.copyOf(merged.values());
    }

    private void printDraft(Terminal terminal, Draft policy) throws IOException {
        if (anyReports("mode", "enforce")) {
            throw new IOException("A server enforces its policy, so a draft would grant what it has refused."
                    + " Run paddock access without --draft, and add the grants that you want.");
        }
        terminal.rawOut().writeBytes(policy.text(warnings).getBytes(UTF_8)); // A policy is UTF-8 in every locale.
        if (terminal.rawOut().checkError()) {
            throw new IOException("Cannot write the draft to standard output.");
        }
    }

    private void printRefusals(Terminal terminal, List<Row> rows) {
        responses.forEach((server, response) -> terminal.println(server + ": mode " + response.get("mode") + ", policy "
                + response.get("fingerprint") + " since " + Instant.ofEpochMilli((Long) response.get("since"))));
        Table table = new Table("CLIENT", "REFUSALS", "ACTIONS", "PATH").alignRight("REFUSALS");
        for (Row row : rows) {
            List<String> actions = row.actions().stream().map(Action::text).toList();
            String path = (row.below() ? "below " : "") + row.path();
            table.add(String.join(" ", row.identities()), row.count(), String.join(",", actions), path);
        }
        if (rows.isEmpty()) {
            terminal.println("The policy allows everything that these servers have seen since then.");
        } else {
            table.print(terminal);
        }
    }

    private static void printDecision(Terminal terminal, String server, Map<String, Object> response) {
        String verdict = Boolean.TRUE.equals(response.get("allowed")) ? "allowed" : "refused";
        String reason = switch (String.valueOf(response.get("reason"))) {
            case "network" -> "by the list of networks";
            case "super_user" -> "for a super user";
            case "public" -> "for every client";
            case "ancestor" -> "on an ancestor of a granted path";
            case "no_grant" -> "because no grant covers it";
            default -> "by a grant";
        };
        terminal.println(server + " (mode " + response.get("mode") + "): " + verdict + " " + reason);
        for (Map<?, ?> rule : list(response, "rules", Map.class)) {
            terminal.println("  " + response.get("file") + ", line " + rule.get("line") + ": " + rule.get("text"));
        }
    }

    private static <T> List<T> list(Map<?, ?> fields, String name, Class<T> type) {
        return ((List<?>) fields.get(name)).stream().map(type::cast).toList();
    }
}
