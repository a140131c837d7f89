package io.paddock.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Figures as lines of text: aligned for a terminal, or as a table in Markdown. Owned by whoever fills it. */
final class FigureTable {

    private final List<Contender> others = new ArrayList<>(List.of(Contender.ECHO, Contender.FORCING));
    private final List<String> head = new ArrayList<>(List.of("work", "figure", "Apache", "Paddock", "ratio"));
    private final List<List<String>> rows = new ArrayList<>();
    private String lastWork = "";

    FigureTable() {
        this(List.of());
    }

    /** With a column for each of them. */
    FigureTable(List<Contender> servers) {
        Stream.of(Contender.LOGGING, Contender.STORING, Contender.APPLYING, Contender.OTHER, Contender.POLICY)
                .filter(servers::contains)
                .forEach(others::add);
        others.forEach(other -> head.add(other.name().toLowerCase(Locale.ROOT)));
        head.addAll(List.of("aim", ""));
    }

    void add(Figure figure) {
        List<String> row = new ArrayList<>(List.of(
                figure.work().equals(lastWork) ? "" : figure.work(),
                figure.quantity(),
                Figure.number(figure.apache()),
                Figure.number(figure.paddock()),
                Figure.number(figure.ratio())));
        others.forEach(other -> row.add(Figure.number(figure.others().applyAsDouble(other))));
        row.addAll(List.of(figure.aim() == null ? "" : figure.aim().toString(), figure.verdict()));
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

    /** The table for the manual: without the aims, and without the columns of servers that did not run. */
    String markdown() {
        List<Integer> columns = IntStream.range(0, head.size() - 2)
                .filter(column -> rows.stream().anyMatch(row -> !row.get(column).equals("-")))
                .boxed()
                .toList();
        List<List<String>> lines = new ArrayList<>(rows);
        lines.add(0, head);
        lines.add(
                1,
                IntStream.range(0, head.size())
                        .mapToObj(column -> isNumber(column) ? "--:" : "---")
                        .toList());
        return lines.stream()
                .map(line -> columns.stream().map(line::get).collect(Collectors.joining(" | ", "| ", " |\n")))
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
        return column >= 2 && column < head.size() - 2;
    }
}
