package io.paddock.benchmarks.faultreport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.paddock.benchmarks.faultreport.Scenario.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants results, passes them through the result file, and reads the tables. Every value that is not planted is 0. */
class FaultTableTest {

    private static final Scenario PLAIN = new Scenario("plain", "Plain", 0, 0, Set.of());
    private static final Scenario CUT_OFF =
            new Scenario("cut", "Cut off", 0, 0, Set.of(Trait.ISOLATES, Trait.IN_MANUAL));
    private static final Scenario SLOW_DISKS = new Scenario("slow", "Slow disks", 2000, 0, Set.of());

    private final Map<RunResult.Id, Map<Measure, Double>> planted = new LinkedHashMap<>();

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WRITE_GAP         | 2 3 4     | 1 1 1     | 0 | 3.0 (2.0-4.0) / 1.0 better
            WRITE_GAP         | 1 3 5     | 2 4 6     | 0 | 3.0 (1.0-5.0) / 4.0 (2.0-6.0) equal
            WRITE_GAP         | 2 4 6     | 1 3 5     | 0 | 4.0 (2.0-6.0) / 3.0 (1.0-5.0) equal
            WRITE_GAP         | 5         | 5.1       | 0 | 5.0 / 5.1 **worse** (small)
            WRITE_GAP         | 0.6       | 1.1       | 0 | 0.6 / 1.1 **worse** (small)
            WRITE_GAP         | 0.6       | 1.2       | 1 | 0.6 / 1.2 **worse** (unexplained)
            WRITE_GAP         | 1 1 1 1 3 | 2 4 4 4 4 | 1 | 1.0 (1.0-3.0) / 4.0 (2.0-4.0) **worse** (unexplained)
            IDLE_DISCONNECTED | 0 0 0     | 0 1 1     | 1 | 0 / 1 (0-1) **worse** (unexplained)
            IDLE_DISCONNECTED | 0 0 0     | 0 0 1     | 0 | 0 / 0 (0-1) equal
            LOST              | 0 0 0     | 0 0 1     | 1 | 0 / 0 (0-1) **worse** (unexplained)
            EXPIRED           | 0 0 0     | 0 0 1     | 1 | 0 / 0 (0-1) **worse** (unexplained)
            EXPIRED           | 0 0 1     | 0 0 0     | 0 | 0 (0-1) / 0 equal
            LOCK              | 20 20 20  | 9 9 never | 1 | 20.0 / 9.0 (9.0-never) **worse** (unexplained)
            LOCK              | never     | never     | 0 | never / never equal
            LOCK              | never     | 12        | 0 | never / 12.0 better
            ELECTIONS         | 0         | 3         | 0 | 0 / 3
            """)
    void theOrderOfTheRunsDecidesTheMark(Measure measure, String zooKeeper, String paddock, int exitCode, String cell)
            throws IOException {
        plant(PLAIN, measure, zooKeeper, paddock);

        FaultTable table = table(PLAIN);
        assertThat(table.internals()).contains("| " + cell + " |");
        assertThat(table.exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5   | IDLE_DISCONNECTED | 0  | 18    | G6
            1.6 | IDLE_DISCONNECTED | 0  | 18    | unexplained
            5   | READER_WAIT       | 0  | 6     | G6
            5   | READER_WAIT       | 0  | 6.1   | unexplained
            5   | WRITER_WAIT       | 5  | 7     | unexplained
            5   | LOST              | 0  | 1     | unexplained
            8   | LOST              | 0  | 1     | unexplained
            8   | EXPIRED           | 0  | 1     | unexplained
            8   | EXPIRED           | 3  | 4     | unexplained
            5   | LOCK              | 11 | 18    | L6
            5   | LOCK              | 11 | 18.1  | unexplained
            5   | LOCK              | 11 | never | unexplained
            """)
    void aGuaranteeExplainsALossOnlyUpToItsLimit(
            String outage, Measure measure, String zooKeeper, String paddock, String reason) throws IOException {
        plant(CUT_OFF, Measure.WRITE_GAP, outage, outage);
        plant(CUT_OFF, Measure.WRITER_WAIT, outage, outage);
        plant(CUT_OFF, measure, zooKeeper, paddock);

        assertOneLoss(CUT_OFF, reason);
    }

    @Test
    void aShortPauseExplainsNoIdleDisconnect() throws IOException {
        plant(CUT_OFF, Measure.WRITER_WAIT, "1.6", "1.6");
        plant(CUT_OFF, Measure.IDLE_DISCONNECTED, "0", "1");

        assertOneLoss(CUT_OFF, "unexplained");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            EXPIRED | 0 4 6 | 3 5 5 | 1 | 4 (0-6) / 5 (3-5) equal
            LOST    | 0 4 6 | 3 5 5 | 1 | 4 (0-6) / 5 (3-5) equal
            LOST    | 0 4 6 | 3 4 7 | 0 | 4 (0-6) / 4 (3-7) equal
            """)
    void losingMoreSessionsThanZooKeeperFailsEvenInAnEqualCell(
            Measure measure, String zooKeeper, String paddock, int exitCode, String cell) throws IOException {
        plant(CUT_OFF, Measure.WRITE_GAP, "8 8 8", "8 8 8");
        plant(CUT_OFF, measure, zooKeeper, paddock);

        FaultTable table = table(CUT_OFF);
        assertThat(table.internals()).contains("| " + cell + " |");
        assertThat(table.exitCode()).isEqualTo(exitCode);
        assertThat(table.verdict()).contains("losses: " + exitCode + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IDLE_DISCONNECTED | 0 0 0 | 9 9 9 | 1 | 0 / 9 **worse** (unexplained)
            IDLE_DISCONNECTED | 0 0 0 | 0 0 1 | 1 | 0 / 0 (0-1) equal
            BUSY_DISCONNECTED | 0 0 0 | 0 0 1 | 1 | 0 / 0 (0-1) equal
            BUSY_DISCONNECTED | 2 2 2 | 1 1 1 | 1 | 2 / 1 better
            BUSY_DISCONNECTED | 2 2 2 | 0 0 0 | 0 | 2 / 0 better
            """)
    void aShortDropMustDisconnectNoClientInAnyRun(
            Measure measure, String zooKeeper, String paddock, int exitCode, String cell) throws IOException {
        Scenario drops = new Scenario("drops", "Drops", 0, 12, Set.of(Trait.ISOLATES, Trait.SHORT_DROPS));
        plant(drops, Measure.WRITER_WAIT, "3.4 3.4 3.4", "3.4 3.4 3.4");
        plant(drops, measure, zooKeeper, paddock);

        FaultTable table = table(drops);
        assertThat(table.internals()).contains("| " + cell + " |");
        assertThat(table.exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"7, G6", "7.1, unexplained"})
    void aRefusedReconnectExplainsOneMoreSecond(String wait, String reason) throws IOException {
        plant(CUT_OFF, Measure.BUSY_DISCONNECTED, "3", "3");
        plant(CUT_OFF, Measure.WRITER_WAIT, "5", wait);

        assertOneLoss(CUT_OFF, reason);
    }

    @Test
    void mutingExplainsNothingIfNoServerIsCutOff() throws IOException {
        plant(PLAIN, Measure.WRITE_GAP, "10", "10");
        plant(PLAIN, Measure.WRITER_WAIT, "10", "10");
        plant(PLAIN, Measure.LOST, "0", "6");

        assertOneLoss(PLAIN, "unexplained");
        assertThat(table(PLAIN).verdict()).contains("losses: 1\n- plain, Curator LOST: 0 / 6\n");
    }

    @ParameterizedTest
    @CsvSource({"4, 6, G5", "4, 6.1, unexplained", "0, 6, unexplained"})
    void aReconnectExplainsTwoFsyncs(String reconnects, String wait, String reason) throws IOException {
        plant(SLOW_DISKS, Measure.BUSY_DISCONNECTED, reconnects, reconnects);
        plant(SLOW_DISKS, Measure.READER_WAIT, "1", wait);

        assertOneLoss(SLOW_DISKS, reason);
    }

    @ParameterizedTest
    @CsvSource({"4, 27, L6", "4, 27.1, unexplained", "0, 27, unexplained"})
    void recurringElectionsExplainTheirOutagesAndOneThirdOfTheSession(String elections, String lock, String reason)
            throws IOException {
        Scenario recurring = new Scenario("recurring", "Recurring", 0, 7, Set.of());
        plant(recurring, Measure.WRITE_GAP, "1.6", "1");
        plant(recurring, Measure.ELECTIONS, "0", elections);
        plant(recurring, Measure.LOCK, "16", lock);

        assertOneLoss(recurring, reason);
    }

    @Test
    void anOutlierOfZooKeeperDoesNotHideAWorseMedian() throws IOException {
        plant(PLAIN, Measure.READER_WAIT, "1 1 23", "5 5 5");

        assertThat(table(PLAIN).verdict()).contains("may decide: 1\n- plain, Slowest read, s: 1.0 (1.0-23.0) / 5.0\n");
    }

    @Test
    void theManualShowsItsRowsWithoutLabelsAndCountsAllRows() throws IOException {
        plant(PLAIN, Measure.WRITE_GAP, "1", "2");
        plant(CUT_OFF, Measure.WRITER_WAIT, "5 6 7", "4 4 4");
        plant(CUT_OFF, Measure.IDLE_DISCONNECTED, "0 0 0", "17 18 19");

        assertThat(table(PLAIN, CUT_OFF).manual())
                .contains("| Cut off | 0.0 / 0.0 equal | 6.0 / 4.0 better |", "| 0 / 18 **worse** (lock safety) |")
                .contains("Over all 2 faults, Paddock is better in 1 cells, equal in 13 and worse in 2.")
                .doesNotContain("Plain", "G6");
    }

    @Test
    void aRunOnAnOverloadedMachineIsMissingUntilItIsRepeated() throws IOException {
        plant(PLAIN, Measure.CPU, "76", "75");
        assertThat(table(PLAIN).missingRuns()).containsExactly(new RunResult.Id("plain", "ZooKeeper", 1));
        assertThat(table(PLAIN).exitCode()).isEqualTo(2);

        plant(PLAIN, Measure.CPU, "30", "75");
        assertThat(table(PLAIN).internals()).contains("| 30 / 75 |");
        assertThat(table(PLAIN).exitCode()).isZero();
    }

    @Test
    void onlyARowWithAnUnexplainedLossAsksForMoreRuns() throws IOException {
        plant(PLAIN, Measure.READER_WAIT, "1 1 1", "5 5 5");
        plant(PLAIN, Measure.WRITER_WAIT, "1 1 1", "5 5 5");
        plant(CUT_OFF, Measure.WRITER_WAIT, "5 5 5", "5 5 5");
        plant(CUT_OFF, Measure.READER_WAIT, "1 1 1", "5 5 5");

        assertThat(table(3, 4, PLAIN, CUT_OFF).missingRuns())
                .containsExactly(new RunResult.Id("plain", "ZooKeeper", 4), new RunResult.Id("plain", "Paddock", 4));
        assertThat(table(3, 3, PLAIN, CUT_OFF).exitCode()).isEqualTo(1);
    }

    @Test
    void aFailingRowPassesOnlyWithAllAddedRuns() throws IOException {
        plant(PLAIN, Measure.READER_WAIT, "1 1 1 5", "5 5 5 1");
        assertThat(table(3, 5, PLAIN).exitCode()).isEqualTo(2);

        plant(PLAIN, Measure.READER_WAIT, "1 1 1 5 5", "5 5 5 1 1");
        assertThat(table(3, 5, PLAIN).exitCode()).isZero();
    }

    @Test
    void oneOutlierAmongTheAddedRunsDoesNotHideALoss() throws IOException {
        int runs = FaultTable.RUNS_OF_FAILING_ROWS;
        plant(PLAIN, Measure.READER_WAIT, "1 ".repeat(runs - 1) + "6", "5 ".repeat(runs - 1) + "5");

        assertThat(table(3, runs, PLAIN).exitCode()).isEqualTo(1);
    }

    @Test
    void aTruncatedLineIsReported() throws IOException {
        plant(PLAIN, Measure.LOCK, "1", "1");
        assertThat(table(PLAIN).exitCode()).isZero();
        Files.writeString(file(), "plain\tPaddock\t2\t0.1", StandardOpenOption.APPEND);

        assertThatIOException().isThrownBy(() -> new ResultFile(file()).read()).withMessageContaining("Line 4");
    }

    private void assertOneLoss(Scenario row, String reason) throws IOException {
        FaultTable table = table(row);
        assertThat(table.internals()).contains("**worse** (" + reason + ")", "worse in 1.");
        assertThat(table.exitCode()).isEqualTo(reason.equals("unexplained") ? 1 : 0);
    }

    private void plant(Scenario row, Measure measure, String zooKeeper, String paddock) {
        Map.of("ZooKeeper", zooKeeper, "Paddock", paddock).forEach((product, values) -> {
            int number = 1;
            for (String value : values.split(" ", -1)) {
                planted.computeIfAbsent(new RunResult.Id(row.name(), product, number++), id -> zeros())
                        .put(measure, Measure.parse(value));
            }
        });
    }

    private static Map<Measure, Double> zeros() {
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        Stream.of(Measure.values()).forEach(measure -> values.put(measure, 0.0));
        return values;
    }

    private FaultTable table(Scenario... rows) throws IOException {
        return table(1, 1, rows);
    }

    private FaultTable table(int runs, int runsOfFailingRows, Scenario... rows) throws IOException {
        ResultFile results = new ResultFile(file());
        for (var run : planted.entrySet()) {
            results.append(new RunResult(run.getKey(), run.getValue()));
        }
        return new FaultTable(List.of(rows), List.of("ZooKeeper", "Paddock"), runs, runsOfFailingRows, results.read());
    }

    private Path file() {
        return directory.resolve("results.tsv");
    }
}
