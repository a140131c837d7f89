package io.paddock.benchmarks.faultreport;

import io.paddock.benchmarks.faultreport.Cell.Mark;
import io.paddock.benchmarks.faultreport.Scenario.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fault matrix as Markdown for the manual and for the internals, and its verdict. Immutable. */
public final class FaultTable {

    public static final String ZOOKEEPER = "ZooKeeper";

    /**
     * Chance marks some of the many cells as worse after three runs, so a failing row gets more. With fewer than ten, one outlier among the
     * added runs would make a real loss equal ({@link Cell}).
     */
    public static final int RUNS_OF_FAILING_ROWS = 10;

    private final List<Scenario> rows;
    private final List<String> products;
    private final int runsWanted;
    private final int runsOfFailingRows;
    private final List<RunResult> results;

    /** @param products in the order in which a cell shows them; the first that is not ZooKeeper is judged */
    public FaultTable(
            List<Scenario> rows,
            List<String> products,
            int runsWanted,
            int runsOfFailingRows,
            List<RunResult> results) {
        this.rows = List.copyOf(rows);
        this.products = List.copyOf(products);
        this.runsWanted = runsWanted;
        this.runsOfFailingRows = runsOfFailingRows;
        this.results = List.copyOf(results);
    }

    /** Returns 2 if a run is missing, or else 1 if a material loss has no explanation. */
    public int exitCode() {
        if (!missingRuns().isEmpty()) {
            return 2;
        }
        return cells().anyMatch(Cell::isUnexplainedLoss) ? 1 : 0;
    }

    public List<RunResult.Id> missingRuns() {
        List<RunResult.Id> missing = new ArrayList<>();
        for (Scenario row : rows) {
            int runs = failsInFirstRuns(row) ? Math.max(runsWanted, runsOfFailingRows) : runsWanted;
            for (String product : products) {
                for (int number = 1; number <= runs; number++) {
                    missing.add(new RunResult.Id(row.name(), product, number));
                }
            }
        }
        results.forEach(result -> missing.remove(result.id()));
        return missing;
    }

    /** Ignores the added runs, so that a row needs all of them even if the first few change its verdict. */
    private boolean failsInFirstRuns(Scenario row) {
        List<RunResult> first =
                results.stream().filter(run -> run.id().number() <= runsWanted).toList();
        return new FaultTable(List.of(row), products, runsWanted, runsWanted, first)
                .cells()
                .anyMatch(Cell::isUnexplainedLoss);
    }

    public String markdown() {
        return "## For the manual\n\n" + manual() + "\n## For the internals\n\n" + internals() + "\n## Verdict\n\n"
                + verdict();
    }

    /** The totals cover all rows, so that the choice of rows cannot flatter the result. */
    String manual() {
        return table(row -> row.has(Trait.IN_MANUAL), Measure::isCompared, false) + "\n" + totals() + "\n";
    }

    String internals() {
        return "Each cell gives " + String.join(" / ", products) + ", as median (range).\n\n"
                + table(row -> true, Measure.TIMES::contains, true) + "\n"
                + table(row -> true, measure -> !Measure.TIMES.contains(measure), true) + "\n"
                + totals() + "\n";
    }

    String verdict() {
        return list("Unexplained material losses", describe(Cell::isUnexplainedLoss))
                + list(
                        "Equal cells with a materially worse median, which more runs may decide",
                        describe(cell -> cell.mark() == Mark.EQUAL && cell.isMaterial()))
                + list(
                        "Runs that are missing, have failed, or had a CPU load over " + RunResult.CPU_PERCENT_MAX
                                + " %",
                        missingRuns());
    }

    private List<String> describe(Predicate<Cell> filter) {
        return cells().filter(filter)
                .map(cell -> cell.row().name() + ", " + cell.measure().heading() + ": "
                        + figures(cell.row(), cell.measure(), true))
                .toList();
    }

    private static String list(String title, List<?> items) {
        return items.stream()
                .map(item -> "- " + item + "\n")
                .collect(Collectors.joining("", title + ": " + items.size() + "\n", "\n"));
    }

    private String totals() {
        return "Over all " + rows.size() + " faults, Paddock is better in " + count(Mark.BETTER) + " cells, equal in "
                + count(Mark.EQUAL) + " and worse in " + count(Mark.WORSE) + ".";
    }

    private long count(Mark mark) {
        return cells().filter(cell -> cell.mark() == mark).count();
    }

    private String table(Predicate<Scenario> rowFilter, Predicate<Measure> columnFilter, boolean detailed) {
        List<Measure> columns = Stream.of(Measure.values()).filter(columnFilter).toList();
        String header = line("Fault", columns, Measure::heading) + "|---|" + "---|".repeat(columns.size()) + "\n";
        return rows.stream()
                .filter(rowFilter)
                .map(row -> line(row.title(), columns, measure -> text(row, measure, detailed)))
                .collect(Collectors.joining("", header, ""));
    }

    private static String line(String title, List<Measure> columns, Function<Measure, String> text) {
        return columns.stream().map(text).collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"));
    }

    /** A single failure does not show in the median, so its cell always has the range. */
    private String text(Scenario row, Measure measure, boolean detailed) {
        return cell(row, measure)
                .map(cell -> figures(row, measure, detailed || cell.onlyPaddockFails()) + " " + label(cell, detailed))
                .orElseGet(() -> figures(row, measure, detailed));
    }

    private String figures(Scenario row, Measure measure, boolean withRange) {
        return products.stream()
                .map(product -> Series.of(measure, runs(row, product)).format(withRange))
                .collect(Collectors.joining(" / "));
    }

    private static String label(Cell cell, boolean detailed) {
        return switch (cell.mark()) {
            case BETTER -> "better";
            case EQUAL -> "equal";
            case WORSE -> "**worse** (" + (cell.isMaterial() ? reason(cell, detailed) : "small") + ")";
        };
    }

    private static String reason(Cell cell, boolean detailed) {
        return cell.explanation()
                .map(guarantee -> detailed ? guarantee.name() : guarantee.plainName())
                .orElse("unexplained");
    }

    private Stream<Cell> cells() {
        return rows.stream()
                .flatMap(row -> Stream.of(Measure.values()).flatMap(measure -> cell(row, measure).stream()));
    }

    /** Empty if there is nothing to compare. */
    private Optional<Cell> cell(Scenario row, Measure measure) {
        if (!measure.isCompared() || !products.contains(ZOOKEEPER)) {
            return Optional.empty();
        }
        return products.stream()
                .filter(product -> !product.equals(ZOOKEEPER))
                .findFirst()
                .map(judged -> new Cell(row, measure, runs(row, ZOOKEEPER), runs(row, judged)))
                .filter(cell ->
                        !cell.zooKeeperRuns().isEmpty() && !cell.paddockRuns().isEmpty());
    }

    private List<RunResult> runs(Scenario row, String product) {
        return results.stream()
                .filter(run ->
                        run.id().row().equals(row.name()) && run.id().product().equals(product))
                .toList();
    }
}
