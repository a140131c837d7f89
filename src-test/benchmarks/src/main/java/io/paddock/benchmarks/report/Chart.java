package io.paddock.benchmarks.report;

import io.paddock.benchmarks.Figure;
import io.paddock.benchmarks.report.Rates.Rate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws the throughput of both products as SVG. It has its own background, so it suits light and dark pages. Owned by the main thread. */
public final class Chart {
    private record Row(String workload, String title, String detail) {}

    private static final List<Row> ROWS = List.of(
            new Row("getData-50x16", "Reads, pipelined", "1 server, 50 clients"),
            new Row("getData-50x1", "Reads, one at a time", "1 server, 50 clients"),
            new Row("setData-50x16", "Writes, pipelined", "1 server, 50 clients"),
            new Row("set1KB-50x16", "Writes of 1 KB, pipelined", "1 server, 50 clients"),
            new Row("setData-50x1", "Writes, one at a time", "1 server, 50 clients"),
            new Row("setData-1x1", "Writes, one at a time", "1 server, 1 client"),
            new Row("locks-contended", "One contended lock", "1 server, 50 clients"),
            new Row("three-leader-setData-50x16", "Writes, pipelined", "3 servers, 50 clients"),
            new Row("three-leader-setData-50x1", "Writes, one at a time", "3 servers, 50 clients"),
            new Row("three-leader-setData-1x1", "Writes, one at a time", "3 servers, 1 client"));

    private static final String TITLE = "Throughput relative to ZooKeeper";
    private static final String INK = "#1f2328";
    private static final String MUTED = "#59636e";
    private static final String PADDOCK = "#4493f8";
    private static final String ZOOKEEPER = "#b7bfc8";

    private static final int WIDTH = 800;
    private static final int MARGIN = 20;
    private static final int HEAD_HEIGHT = 76;
    private static final int ROW_HEIGHT = 46;
    private static final int RATIO_X = 210;
    private static final int BAR_X = 270;
    private static final int BAR_WIDTH_MAX = 440;
    private static final int BAR_HEIGHT = 14;

    private final StringBuilder svg = new StringBuilder();

    private Chart() {}

    public static void run(String[] args) throws IOException {
        if (args.length != 2) {
            System.err.println("Usage: src-test/benchmarks/run chart RESULTS SVG");
            System.exit(2);
        }
        Map<String, Rates> results = Rates.read(Path.of(args[0]), "Apache");
        ROWS.stream()
                .filter(row -> !results.containsKey(row.workload))
                .forEach(row -> System.err.println(args[0] + " has no " + row.workload + "; the chart omits it"));
        List<Row> rows =
                ROWS.stream().filter(row -> results.containsKey(row.workload)).toList();
        if (rows.isEmpty()) {
            System.exit(1);
        }
        Files.writeString(Path.of(args[1]), new Chart().draw(rows, results));
    }

    private String draw(List<Row> rows, Map<String, Rates> results) {
        double ratioMax = rows.stream()
                .map(row -> results.get(row.workload))
                .mapToDouble(rates ->
                        Math.max(rates.paddock().highest(), rates.baseline().highest())
                                / rates.baseline().median())
                .max()
                .orElseThrow();
        head(HEAD_HEIGHT + rows.size() * ROW_HEIGHT);
        int y = HEAD_HEIGHT;
        for (Row row : rows) {
            Rates rates = results.get(row.workload);
            double scale = BAR_WIDTH_MAX / ratioMax / rates.baseline().median();
            text(MARGIN, y + 12, 14, INK, row.title);
            text(MARGIN, y + 28, 12, MUTED, row.detail);
            text(RATIO_X, y + 21, 16, INK, String.format(Locale.ROOT, "%.1f&#215;", rates.ratio()));
            bar(y, rates.paddock(), scale, PADDOCK);
            bar(y + BAR_HEIGHT + 2, rates.baseline(), scale, ZOOKEEPER);
            y += ROW_HEIGHT;
        }
        return svg + "</svg>\n";
    }

    private void head(int height) {
        svg.append("""
                <svg xmlns="http://www.w3.org/2000/svg" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" role="img" font-family="sans-serif">
                <title>%3$s</title>
                """.formatted(WIDTH, height, TITLE));
        rectangle(0, 0, WIDTH, height, "#ffffff");
        text(MARGIN, 32, 18, INK, TITLE);
        text(
                MARGIN,
                54,
                12,
                MUTED,
                "Bars show the median round, with its operations per second. Lines span the lowest to the highest round.");
        legend(WIDTH - 220, PADDOCK, "Paddock");
        legend(WIDTH - 120, ZOOKEEPER, "ZooKeeper");
    }

    private void legend(int x, String color, String product) {
        rectangle(x, MARGIN, BAR_HEIGHT, BAR_HEIGHT, color);
        text(x + 20, MARGIN + 12, 14, INK, product);
    }

    private void bar(int y, Rate rate, double scale, String color) {
        rectangle(BAR_X, y, rate.median() * scale, BAR_HEIGHT, color);
        rectangle(
                BAR_X + rate.lowest() * scale,
                y + BAR_HEIGHT / 2 - 1,
                (rate.highest() - rate.lowest()) * scale,
                2,
                INK);
        text(BAR_X + rate.highest() * scale + 6, y + 11, 12, INK, Figure.number(rate.median()));
    }

    private void rectangle(double x, int y, double width, int height, String color) {
        svg.append(String.format(
                Locale.ROOT,
                "<rect x='%.1f' y='%d' width='%.1f' height='%d' fill='%s'/>\n",
                x,
                y,
                width,
                height,
                color));
    }

    private void text(double x, int y, int size, String color, String text) {
        svg.append(String.format(
                Locale.ROOT, "<text x='%.1f' y='%d' font-size='%d' fill='%s'>%s</text>\n", x, y, size, color, text));
    }
}
