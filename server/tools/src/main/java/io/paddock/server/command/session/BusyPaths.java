package io.paddock.server.command.session;

import io.paddock.server.command.terminal.Exit;
import io.paddock.server.command.terminal.Table;
import io.paddock.server.command.terminal.Terminal;
import io.paddock.server.remote.Members;
import io.paddock.server.remote.Messages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** {@code paddock sessions --paths}: lists the paths whose requests take the most time, from each server's {@code activity} command. */
final class BusyPaths {

    private BusyPaths() {}

    static Exit print(Terminal terminal, Members members, int limit, boolean json)
            throws IOException, InterruptedException {
        List<Map<Object, Object>> rows = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (var result : members.askAll(admin -> admin.get("activity", Map.of("by", "time")))) {
            if (result.failure() != null) {
                problems.add(result.member().name() + ": " + result.failure().getMessage());
            } else if (result.value().get("paths") instanceof List<?> paths) {
                for (Object path : paths) {
                    if (path instanceof Map<?, ?> fields) {
                        Map<Object, Object> row = new LinkedHashMap<>(fields);
                        row.put("server", result.member().name());
                        rows.add(row);
                    }
                }
            }
        }
        if (problems.size() == members.list().size()) {
            Messages.withoutRepeats(problems).forEach(terminal::note);
            throw new IOException("No server has listed its paths.");
        }
        rows.sort(Comparator.comparingDouble(row -> -number(row, "ms_per_second")));
        List<Map<Object, Object>> shown = rows.stream().limit(limit).toList();
        if (json) {
            terminal.json(new TreeMap<>(Map.of("paths", shown, "warnings", problems)));
        } else {
            Table table =
                    new Table("SERVER", "MS/S", "REQ/S", "BYTES/S", "PATH").alignRight("MS/S", "REQ/S", "BYTES/S");
            for (Map<Object, Object> row : shown) {
                table.add(
                        row.get("server"),
                        String.format(Locale.ROOT, "%.1f", number(row, "ms_per_second")),
                        String.format(Locale.ROOT, "%.1f", number(row, "requests_per_second")),
                        Math.round(number(row, "bytes_per_second")),
                        row.get("path") + (Boolean.TRUE.equals(row.get("with_descendants")) ? " and below" : ""));
            }
            table.print(terminal);
            Messages.withoutRepeats(problems).forEach(terminal::warn);
        }
        return problems.isEmpty() ? Exit.OK : Exit.WARNING;
    }

    private static double number(Map<?, ?> row, String field) {
        return row.get(field) instanceof Number value ? value.doubleValue() : 0;
    }
}
