package io.paddock.server.command.session;

import io.paddock.client.cli.output.Json;
import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.Members;
import io.paddock.server.remote.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** {@code paddock sessions --paths}: lists the paths whose requests take the most time, from each server's {@code activity} command. */
final class BusyPaths {

    private record Activity(List<Map<String, Object>> paths) {}

    private record Load(
            String server,
            String path,
            boolean with_descendants,
            double ms_per_second,
            double requests_per_second,
            double bytes_per_second) {}

    /** @param fields all that the server has sent, for {@code --json} */
    private record Row(Load load, Map<String, Object> fields) {}

    private BusyPaths() {}

    static Exit print(Terminal terminal, Members members, int limit, boolean json)
            throws IOException, InterruptedException {
        List<Row> rows = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (var result :
                members.askAll(admin -> Json.bind(Activity.class, admin.get("activity", Map.of("by", "time"))))) {
            if (result.failure() != null) {
                problems.add(result.member().name() + ": " + result.failure().getMessage());
            } else if (result.value().paths != null) {
                for (Map<String, Object> fields : result.value().paths) {
                    fields.put("server", result.member().name());
                    rows.add(new Row(Json.bind(Load.class, fields), fields));
                }
            }
        }
        if (problems.size() == members.list().size()) {
            Messages.withoutRepeats(problems).forEach(terminal::note);
            throw new IOException("No server has listed its paths.");
        }
        rows.sort(Comparator.comparingDouble(row -> -row.load.ms_per_second));
        List<Row> shown = rows.stream().limit(limit).toList();
        if (json) {
            terminal.json(new TreeMap<>(
                    Map.of("paths", shown.stream().map(Row::fields).toList(), "warnings", problems)));
        } else {
            Table table =
                    new Table("SERVER", "MS/S", "REQ/S", "BYTES/S", "PATH").alignRight("MS/S", "REQ/S", "BYTES/S");
            for (Row row : shown) {
                Load load = row.load;
                table.add(
                        load.server,
                        String.format(Locale.ROOT, "%.1f", load.ms_per_second),
                        String.format(Locale.ROOT, "%.1f", load.requests_per_second),
                        Math.round(load.bytes_per_second),
                        load.path + (load.with_descendants ? " and below" : ""));
            }
            table.print(terminal);
            Messages.withoutRepeats(problems).forEach(terminal::warn);
        }
        return problems.isEmpty() ? Exit.OK : Exit.WARNING;
    }
}
