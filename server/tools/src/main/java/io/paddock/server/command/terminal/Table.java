package io.paddock.server.command.terminal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rows in aligned columns. Used by one thread. */
public final class Table {

    /** A longer cell shifts the rest of its own row, instead of widening every row. */
    private static final int WIDTH_MAX = 60;

    private final List<String> headings;
    private final Set<String> rightAligned = new HashSet<>();
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        this.headings = List.of(headings);
        rows.add(this.headings);
    }

    public Table alignRight(String... columns) {
        rightAligned.addAll(List.of(columns));
        return this;
    }

    /** Adds a row. A null cell is shown as a dash. */
    public void add(Object... cells) {
        if (cells.length != headings.size()) {
            throw new IllegalArgumentException(cells.length + " cells for the columns " + headings);
        }
        rows.add(Arrays.stream(cells)
                .map(cell -> cell == null ? "-" : cell.toString())
                .toList());
    }

    public void print(Terminal terminal) {
        int[] widths = new int[headings.size()];
        for (List<String> row : rows) {
            for (int column = 0; column < widths.length; column++) {
                int width = terminal.escape(row.get(column)).length();
                widths[column] = Math.max(widths[column], Math.min(width, WIDTH_MAX));
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String cell = terminal.escape(row.get(column));
                String padding = " ".repeat(Math.max(0, widths[column] - cell.length()));
                line.append(rightAligned.contains(headings.get(column)) ? padding + cell : cell + padding);
                line.append("  ");
            }
            terminal.println(line.toString().stripTrailing());
        }
    }
}
