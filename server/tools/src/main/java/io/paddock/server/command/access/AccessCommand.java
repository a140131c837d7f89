package io.paddock.server.command.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.client.cli.output.Json;
import io.paddock.server.admin.verdict.PolicyComparison;
import io.paddock.server.command.access.Applications.Application;
import io.paddock.server.command.servers.ServerOptions;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.policy.Action;
import io.paddock.server.policy.Observations.Row;
import io.paddock.server.remote.Members;
import io.paddock.server.remote.Messages;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code paddock access}: shows the requests that the servers' access policy has refused, or would refuse if it were enforced. With
 * {@code --draft}, it prints a policy that has grants for the observed requests (see {@link Draft}). With {@code --explain}, it shows why
 * one request is allowed or refused. Used once, by the main thread.
 */
@Command(name = "access", header = "Show what the access policy refuses, or draft a policy")
public final class AccessCommand implements Subcommand {
    @Option(names = "--draft", description = "Print the policy with grants for the observed requests.")
    boolean draft;

    @Option(names = "--app", paramLabel = "NAME=ID", description = "Draft these identities as one application.")
    List<String> apps = new ArrayList<>();

    @Option(names = "--ignore", paramLabel = "ID", description = "Leave this identity out of the draft.")
    List<String> ignored = new ArrayList<>();

    /** The values of {@code --explain}: an action, a path and the client's identities. */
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

    private final Map<String, Response> responses = new LinkedHashMap<>();
    /** The responses as the servers sent them, for {@code --json}. */
    private final Map<String, Map<String, Object>> sent = new LinkedHashMap<>();
    /** Informational messages. Unlike warnings, they do not change the exit code. */
    private final List<String> notes = new ArrayList<>();

    private final List<String> warnings = new ArrayList<>();
    /**
     * Warnings about a draft that is still usable. They leave the exit code at 0, as scripts expect. The operator can check the installed
     * policy later by running this command without {@code --draft}.
     */
    private final List<String> advice = new ArrayList<>();

    @Override
    public Exit run(Terminal terminal) throws IOException, InterruptedException {
        if (draft ? json || !question.isEmpty() : !apps.isEmpty() || !ignored.isEmpty()) {
            throw new UsageError("--app and --ignore need --draft, which excludes --explain and --json.");
        }
        Applications applications = new Applications(apps, ignored);
        queryServers(servers.members(terminal));
        if (responses.isEmpty()) {
            Messages.withoutRepeats(warnings).forEach(terminal::note);
            throw new IOException("No server has reported on an access policy. See docs/security/secure-ensemble.md.");
        }
        fromAllResponses(Response::warnings)
                .distinct()
                .forEach(warning -> notes.add("Check the access policy, " + warning + "."));
        List<Row> rows = rows(Response::clients);
        KnownZnodes znodes = new KnownZnodes(
                fromAllResponses(Response::znodes).map(Response.Znode::facts).toList());
        if (!draft) {
            warnings.addAll(znodes.unreliableParents(
                    fromAllResponses(Response::effectiveGrants).distinct().toList()));
        }
        if (draft) {
            printDraft(terminal, applications, rows, znodes);
        } else if (json) {
            // Omit the grants and znodes, because scripts treat every path in this output as a refused request.
            sent.values().forEach(fields -> fields.keySet().removeAll(Set.of("grants", "znodes")));
            terminal.json(new TreeMap<>(Map.of("servers", sent, "warnings", warnings)));
            notes.clear(); // The JSON already has these notes.
        } else if (question.isEmpty()) {
            printRefusals(terminal, rows);
        } else {
            responses.forEach((server, response) -> printDecision(terminal, server, response));
        }
        // Print notes as comments, so that the draft is still a valid policy if standard error goes to the same file,
        // as with "ssh -t".
        String prefix = draft ? "# " : "";
        notes.forEach(note -> terminal.note(prefix + "Note: " + note));
        Messages.withoutRepeats(warnings).forEach(terminal::warn);
        advice.forEach(warning -> terminal.note(prefix + "Warning: " + warning));
        // Ignore refused watch restores, because clients may restore watches before they authenticate. A watch that
        // still has no grant later is reported under another action.
        boolean hasRefusals = !draft && rows.stream().anyMatch(row -> !Applications.onlyRestoresWatches(row));
        hasRefusals |= allResponses().anyMatch(response -> Boolean.FALSE.equals(response.allowed()));
        return hasRefusals || !warnings.isEmpty() ? Exit.WARNING : Exit.OK;
    }

    private void queryServers(Members members) throws IOException, InterruptedException {
        StringBuilder query = new StringBuilder(draft ? "access?show=used" : "access?show=refused");
        query.append("&details=true");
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
                responses.put(name, Json.bind(Response.class, result.value()));
                sent.put(name, result.value());
            }
        }
        if (allResponses().anyMatch(Response::incomplete)) {
            warnings.add("The observations are incomplete: a server has seen more clients or paths than it can keep.");
        }
    }

    private Stream<Response> allResponses() {
        return responses.values().stream();
    }

    private <T> Stream<T> fromAllResponses(Function<Response, List<T>> part) {
        return allResponses().map(part).flatMap(List::stream);
    }

    private List<Row> rows(Function<Response, List<Response.Client>> table) {
        Map<String, Row> merged = new TreeMap<>();
        fromAllResponses(table)
                .flatMap(Response.Client::rows)
                .forEach(
                        row -> merged.merge(row.identities() + "\0" + row.path() + "\0" + row.below(), row, Row::plus));
        return List.copyOf(merged.values());
    }

    /** Returns the identities of the clients whose startup a server has observed. */
    private Set<List<String>> started() {
        return fromAllResponses(Response::started).collect(Collectors.toSet());
    }

    private void noteClients(String text, Stream<List<String>> clients) {
        String names = clients.map(client -> String.join(" ", client))
                .distinct()
                .sorted()
                .collect(Collectors.joining("; "));
        if (!names.isEmpty()) {
            notes.add(text + ": " + names);
        }
    }

    private void noteMissedStarts(Stream<List<String>> clients) {
        noteClients(
                "A start may need more grants. The servers have not seen these clients start",
                clients.filter(Predicate.not(started()::contains)));
    }

    private void printDraft(Terminal terminal, Applications applications, List<Row> rows, KnownZnodes znodes)
            throws IOException {
        if (allResponses()
                .anyMatch(
                        response -> response.isEnforced() && response.audited().isEmpty())) {
            throw new IOException("A server enforces its policy, so a draft would grant what it has refused."
                    + " To draft another application, add a line such as \"audit ip:10.0.0.5\" to the policy.");
        }
        Response base =
                allResponses().max(Comparator.comparing(Response::isEnforced)).orElseThrow();
        // If the policy is enforced, draft only the clients that its audit lines name. The servers still have the
        // requests that they observed earlier, including requests that the operator decided not to grant.
        List<Application> audited = applications.of(rows.stream()
                .filter(row -> !base.isEnforced()
                        || base.audited().stream().anyMatch(identity -> Grant.appliesTo(identity, row.identities())))
                .toList());
        responses.forEach((server, response) -> {
            Duration time = Duration.ofMillis(response.now() - response.since());
            notes.add(server + " has observed for " + time.toHours() + " h " + time.toMinutesPart() + " min "
                    + time.toSecondsPart() + " s, since " + Instant.ofEpochMilli(response.since()) + ".");
        });
        noteMissedStarts(Stream.concat(
                audited.stream().flatMap(app -> app.clients().stream()),
                fromAllResponses(Response::connected).filter(client -> !applications.ignores(client))));
        Draft policy = new Draft(audited, CurrentPolicy.of(base, advice), znodes, started());
        terminal.rawOut()
                .writeBytes(policy.text(notes, warnings, advice).getBytes(UTF_8)); // A policy is UTF-8 in every locale.
        if (terminal.rawOut().checkError()) {
            throw new IOException("Cannot write the draft to standard output.");
        }
    }

    private void printRefusals(Terminal terminal, List<Row> rows) {
        responses.forEach((server, response) -> terminal.println(server + ": mode " + response.mode() + ", policy "
                + response.fingerprint() + " since " + Instant.ofEpochMilli(response.since())));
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
        noteClients("Recursive watches above their grants get no events of other subtrees", filtered(Action.EVENT));
        noteClients("Under enforcement, mntr omits the metrics that name znodes", filtered(Action.LIST_PATHS));
        noteClients(
                "An audit line leaves these clients unrestricted",
                fromAllResponses(Response::audited).map(List::of));
        noteMissedStarts(fromAllResponses(Response::connected));
    }

    private Stream<List<String>> filtered(Action action) {
        return rows(Response::filtered).stream()
                .filter(row -> row.actions().contains(action))
                .map(Row::identities);
    }

    private static void printDecision(Terminal terminal, String server, Response response) {
        String verdict = response.allowed() ? "allowed" : "refused";
        String reason = switch (response.reason()) {
            case "network" -> "by the list of networks";
            case "super_user" -> "for a super user";
            case "public" -> "for every client";
            case "ancestor" -> "on an ancestor of a granted path";
            case "no_grant" -> "because no grant covers it";
            default -> "by a grant";
        };
        terminal.println(server + " (mode " + response.mode() + "): " + verdict + " " + reason);
        for (Response.Rule rule : response.rules()) {
            terminal.println("  " + response.file() + ", line " + rule.line() + ": " + rule.text());
        }
    }
}
