package io.paddock.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Figures as lines of text: aligned for a terminal, or as a table in Markdown. Owned by whoever fills it. */
final class FigureTable {

    private final List<Contender> servers;
    /** The servers by whose figures Paddock's are divided. */
    private final List<Contender> baselines;

    private final List<String> head = new ArrayList<>(List.of("work", "figure"));
    private final List<List<String>> rows = new ArrayList<>();
    private String lastWork = "";

    /** With a column for each of them. */
    FigureTable(List<Contender> servers) {
        this.servers = servers;
        baselines = servers.contains(Contender.PADDOCK)
                ? servers.stream().filter(server -> server != Contender.PADDOCK).toList()
                : List.of();
        servers.forEach(server -> head.add(title(server)));
        baselines.forEach(server -> head.add("Paddock/" + title(server)));
    }

    private static String title(Contender server) {
        return switch (server) {
            case APACHE -> "Apache";
            case PADDOCK -> "Paddock";
            default -> server.name().toLowerCase(Locale.ROOT);
        };
    }

    void add(Figure figure) {
        List<String> row =
                new ArrayList<>(List.of(figure.work().equals(lastWork) ? "" : figure.work(), figure.quantity()));
        servers.forEach(server -> row.add(figure.samples().summary(server)));
        baselines.forEach(server -> row.add(Figure.number(figure.ratioTo(server))));
        rows.add(row);
        lastWork = figure.work();
    }

    String aligned() {
        int[] widths = widths();
        StringBuilder text = new StringBuilder();
        append(text, head, widths);
        rows.forEach(row -> append(text, row, widths));
        return text.toString();
    }

    /** The table for the manual. */
    String markdown() {
        List<List<String>> lines = new ArrayList<>(rows);
        lines.add(0, head);
        lines.add(
                1,
                IntStream.range(0, head.size())
                        .mapToObj(column -> isNumber(column) ? "--:" : "---")
                        .toList());
        return lines.stream()
                .map(line -> "| " + String.join(" | ", line) + " |\n")
                .collect(Collectors.joining());
    }

    private int[] widths() {
        int[] widths = new int[head.size()];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = head.get(i).length();
            for (List<String> row : rows) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        return widths;
    }

    private void append(StringBuilder text, List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String padding = " ".repeat(widths[i] - row.get(i).length());
            line.append(i == 0 ? "" : "  ").append(isNumber(i) ? padding + row.get(i) : row.get(i) + padding);
        }
        text.append(line.toString().stripTrailing()).append('\n');
    }

    private boolean isNumber(int column) {
        return column >= 2;
    }
}
