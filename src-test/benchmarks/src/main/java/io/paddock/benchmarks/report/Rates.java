package io.paddock.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The operations per second of Paddock and of another server in one workload.
 *
 * @param meanRatio the ratio of the rounds' means; that of the medians if the table has no means
 */
record Rates(Rate paddock, Rate baseline, double meanRatio) {

    record Rate(double median, double lowest, double highest, int disturbedRounds) {}

    private static final Pattern CELL = Pattern.compile("([\\d.]+) \\(([\\d.]+) to ([\\d.]+)\\)(!*)");

    double ratio() {
        return paddock.median / baseline.median;
    }

    /** Returns the rates by workload, from the tables that have both columns. A workload's last table counts. */
    static Map<String, Rates> read(Path file, String baseline) throws IOException {
        Map<String, Rates> rates = new LinkedHashMap<>();
        List<String> head = List.of();
        String workload = "";
        for (String line : Files.readAllLines(file)) {
            List<String> cells = List.of(line.split(" *\\| *", -1));
            if (cells.contains("figure")) {
                head = cells;
            } else if (cells.contains("operations/s") && head.containsAll(List.of("Paddock", baseline))) {
                Rate paddock = parse(file, cells.get(head.indexOf("Paddock")));
                Rate other = parse(file, cells.get(head.indexOf(baseline)));
                workload = cells.get(1);
                rates.put(workload, new Rates(paddock, other, paddock.median / other.median));
            } else if (cells.contains("mean operations/s") && head.containsAll(List.of("Paddock", baseline))) {
                double ratio = number(cells.get(head.indexOf("Paddock"))) / number(cells.get(head.indexOf(baseline)));
                rates.computeIfPresent(workload, (_, medians) -> new Rates(medians.paddock, medians.baseline, ratio));
            }
        }
        if (rates.isEmpty()) {
            throw new IOException(file + " has no rates of Paddock and " + baseline
                    + "; run the server benchmark with --markdown and both servers");
        }
        return rates;
    }

    private static double number(String cell) {
        return Double.parseDouble(cell.replace(",", ""));
    }

    private static Rate parse(Path file, String cell) throws IOException {
        Matcher matcher = CELL.matcher(cell.replace(",", ""));
        if (!matcher.matches()) {
            throw new IOException(file + ": the rate \"" + cell + "\" has no spread; measure at least 2 rounds");
        }
        return new Rate(
                Double.parseDouble(matcher.group(1)),
                Double.parseDouble(matcher.group(2)),
                Double.parseDouble(matcher.group(3)),
                matcher.group(4).length());
    }
}
