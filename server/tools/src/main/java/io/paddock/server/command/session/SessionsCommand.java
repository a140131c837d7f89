package io.paddock.server.command.session;

import io.paddock.server.admin.sessions.SessionCommands;
import io.paddock.server.admin.verdict.Parallel;
import io.paddock.server.command.servers.ServerOptions;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Subcommand;
import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.command.terminal.UsageError;
import io.paddock.server.journal.ClientLoad;
import io.paddock.server.journal.SessionId;
import io.paddock.server.remote.Member;
import io.paddock.server.remote.Members;
import io.paddock.server.remote.Messages;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code paddock sessions}: lists the clients of all servers, busiest first. */
@Command(
        name = "sessions",
        header = "List the clients of all servers, the busiest first",
        description =
                "Needs an operator on each server, usually a super user. For a ZooKeeper server it shows what cons gives.")
public final class SessionsCommand implements Subcommand {

    private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(30);

    @Mixin
    ServerOptions servers;

    @Option(names = "--limit", paramLabel = "N", description = "The number of sessions to show; default: 50.")
    int limit = 50;

    @Option(names = "--paths", description = "List the busiest paths instead.")
    boolean paths;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    /**
     * One server's clients.
     *
     * @param problem null if the server returned all the details that it supports
     */
    private record Response(String server, long total, List<ClientLoad> loads, Source source, String problem) {}

    private enum Source {
        SESSIONS,
        CONS,
        NONE
    }

    private record Row(Response from, ClientLoad load) {

        /** Returns the value, or null if the row comes from {@code cons}, which does not report it. */
        <T> T unlessCons(T value) {
            return from.source == Source.CONS ? null : value;
        }
    }

    @Override
    public Exit run(Terminal terminal) throws IOException, InterruptedException {
        if (limit < 1 || limit > SessionCommands.LIMIT_MAX) {
            throw new UsageError("--limit is " + limit + "; expected 1 to " + SessionCommands.LIMIT_MAX + ".");
        }
        Members members = servers.members(terminal);
        if (paths) {
            return BusyPaths.print(terminal, members, limit, json);
        }
        List<Response> responses = Parallel.map(
                members.list(),
                RESPONSE_LIMIT,
                member -> queryClients(members, member),
                (member, failure) -> new Response(member.name(), 0, List.of(), Source.NONE, failure.getMessage()));
        List<String> problems = responses.stream()
                .filter(response -> response.problem != null)
                .map(response -> response.server + ": " + response.problem)
                .toList();
        if (responses.stream().allMatch(response -> response.source == Source.NONE)) {
            Messages.withoutRepeats(problems).forEach(terminal::note);
            throw new IOException("No server has listed its clients.");
        }
        List<Row> rows = responses.stream()
                .flatMap(response -> response.loads.stream().map(load -> new Row(response, load)))
                .sorted(Comparator.comparing(Row::load, ClientLoad.BUSIEST_FIRST))
                .limit(limit)
                .toList();
        long total = responses.stream().mapToLong(Response::total).sum();
        if (json) {
            printJson(terminal, rows, total, problems);
        } else {
            printTable(terminal, rows, total);
            Messages.withoutRepeats(problems).forEach(terminal::warn);
        }
        return problems.isEmpty() ? Exit.OK : Exit.WARNING;
    }

    private Response queryClients(Members members, Member member) throws IOException {
        try {
            ClientLoad.Listing listing = JournalQueries.clients(members.admin(member), limit);
            return new Response(member.name(), listing.total(), listing.sessions(), Source.SESSIONS, null);
        } catch (IOException failure) {
            boolean isZooKeeper = member.isServing() && !member.status().isPaddock();
            List<ClientLoad> loads;
            try {
                loads = queryCons(members, member);
            } catch (IOException consFailure) {
                throw isZooKeeper
                        ? new IOException(consFailure.getMessage()
                                + " Add cons to 4lw.commands.whitelist, or pass the AdminServer's URL to --server.")
                        : failure;
            }
            String problem = isZooKeeper ? null : "Showing only what cons gives. " + failure.getMessage();
            return new Response(member.name(), loads.size(), loads, Source.CONS, problem);
        }
    }

    private static List<ClientLoad> queryCons(Members members, Member member) throws IOException {
        if (member.url() != null) {
            return ConsListing.fromJson(members.admin(member).get("connections", Map.of()), System.currentTimeMillis());
        } else if (!member.isServing()) {
            throw new IOException("The server is not serving.");
        }
        return ConsListing.fromText(
                members.settings().probe().ask(member.address(), "cons"), System.currentTimeMillis());
    }

    private static void printJson(Terminal terminal, List<Row> rows, long total, List<String> problems) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("total", total);
        fields.put("sessions", rows.stream().map(SessionsCommand::fields).toList());
        fields.put("warnings", problems);
        terminal.json(fields);
    }

    private static Map<String, Object> fields(Row row) {
        Map<String, Object> fields = row.load.fields();
        fields.put("server", row.from.server);
        for (String name : List.of("identities", "bytes_per_second", "watch_count", "ephemeral_count")) {
            fields.put(name, row.unlessCons(fields.get(name)));
        }
        return fields;
    }

    private static void printTable(Terminal terminal, List<Row> rows, long total) {
        Table table = new Table(
                        "SESSION",
                        "SERVER",
                        "ADDRESS",
                        "REQ/S",
                        "BYTES/S",
                        "PACKETS",
                        "QUEUED",
                        "WATCHES",
                        "EPHEMERALS",
                        "IDENTITIES")
                .alignRight("REQ/S", "BYTES/S", "PACKETS", "QUEUED", "WATCHES", "EPHEMERALS");
        for (Row row : rows) {
            ClientLoad load = row.load;
            List<String> identities = load.client().identities();
            table.add(
                    SessionId.text(load.session()),
                    row.from.server,
                    load.client().address(),
                    String.format(Locale.ROOT, "%.1f", load.requestsPerSecond()),
                    row.unlessCons(Math.round(load.bytesPerSecond())),
                    load.received(),
                    load.outstanding(),
                    row.unlessCons(load.watches()),
                    row.unlessCons(load.ephemerals()),
                    row.unlessCons(identities.isEmpty() ? "none" : String.join(", ", identities)));
        }
        table.print(terminal);
        if (total > rows.size()) {
            terminal.println("Showing " + rows.size() + " of " + total + " sessions. --limit shows more.");
        }
        if (rows.stream().anyMatch(row -> row.from.source == Source.CONS)) {
            terminal.println(
                    "Rows with - come from cons. Their REQ/S is the average since the client connected, with pings.");
        }
    }
}
