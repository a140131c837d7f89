package io.paddock.benchmarks;

import io.paddock.benchmarks.FaultMatrix.Plan;
import io.paddock.benchmarks.faultreport.Failures;
import io.paddock.benchmarks.faultreport.ResultFile;
import io.paddock.benchmarks.faultreport.RunResult;
import io.paddock.benchmarks.faultreport.Scenario.Trait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;

/**
 * The part of the {@link FaultMatrix} that runs inside its namespaces. Rows mostly wait, so several ensembles run at the same time, in waves.
 * All servers of a wave start before its first fault, because starting JVMs would disturb a measurement. The ensembles then take turns to
 * connect their clients and to inject their faults.
 *
 * <p>The main thread owns the waves, and each ensemble has a thread of its own.
 */
public final class FaultWaves {

    /** Long enough for most elections, which would otherwise compete with those of the next fault. */
    private static final Duration FAULT_DISTANCE = Duration.ofMillis(1500);

    private static final Duration QUIET_SAMPLE = Duration.ofMillis(150);
    private static final Duration QUIET_LIMIT = Duration.ofSeconds(1);
    private static final int QUIET_PERCENT = 50;

    private record Run(FaultRow row, Contender product, RunResult.Id id) {}

    private final Plan plan;
    private final Path logs;
    private final Path data;
    private final ResultFile results;
    /** More than the cores, because a starting ensemble also waits for its election. */
    private final Semaphore starts = new Semaphore(Runtime.getRuntime().availableProcessors() + 1);

    /** Guarded by this object. */
    private long lastFaultNanos = System.nanoTime();

    private FaultWaves(Plan plan, Path logs, Path data) {
        this.plan = plan;
        this.logs = logs;
        this.data = data;
        results = new ResultFile(plan.results());
    }

    /** Takes the directory for logs, the directory for data, and the command line of {@link FaultMatrix}. */
    public static void run(String[] args) throws IOException, InterruptedException {
        if (ProcessHandle.current().pid() != 1) {
            throw new IllegalStateException(
                    "This class changes the network and needs its own namespaces; run src-test/benchmarks/fault-matrix");
        }
        Path logs = Path.of(args[0]);
        Plan plan = Plan.parse(List.of(args).subList(2, args.length), logs);
        plan.selectOtherDistribution();
        System.setProperty("zookeeper.sasl.client", "false"); // Saves a reverse DNS lookup for each connection.
        new FaultWaves(plan, logs, Path.of(args[1])).runAll();
        System.exit(0);
    }

    private void runAll() throws IOException, InterruptedException {
        SlowDisk.compile(FaultJvms.options(Contender.PADDOCK, data));
        List<List<Run>> groups = missingRuns();
        int size = groups.stream().mapToInt(List::size).max().orElse(1);
        int waves = (int) Math.ceil((double) groups.size() / Math.max(1, plan.parallel() / size));
        for (int wave = 0; wave < waves; wave++) {
            // Dealt like cards: a row's runs are in different waves, and each wave ends with its short rows.
            List<Run> runs = IntStream.iterate(wave, i -> i < groups.size(), i -> i + waves)
                    .boxed()
                    .flatMap(i -> groups.get(i).stream())
                    .toList();
            print("Wave " + (wave + 1) + " of " + waves + ": starting " + runs.size() + " ensembles");
            runWave(runs);
        }
    }

    /**
     * Long rows come first. CPU-bound rows come last, when few servers are left. A group has one run of each product, so that the products
     * meet the same conditions.
     */
    private List<List<Run>> missingRuns() throws IOException {
        List<RunResult.Id> missing = plan.table().missingRuns();
        List<FaultRow> rows = new ArrayList<>(plan.rows());
        rows.sort(Comparator.comparing((FaultRow row) -> !row.scenario().has(Trait.LONG))
                .thenComparing(row -> row.scenario().has(Trait.CPU_BOUND)));
        int lastNumber = missing.stream().mapToInt(RunResult.Id::number).max().orElse(0);
        List<List<Run>> groups = new ArrayList<>();
        for (FaultRow row : rows) {
            for (int number = 1; number <= lastNumber; number++) {
                List<Run> group = new ArrayList<>();
                for (Contender product : plan.products().keySet()) {
                    var id = new RunResult.Id(
                            row.scenario().name(), plan.products().get(product), number);
                    if (missing.contains(id)) {
                        group.add(new Run(row, product, id));
                    }
                }
                Collections.rotate(group, number); // The products take turns to go first.
                groups.add(group);
            }
        }
        groups.removeIf(List::isEmpty);
        return groups;
    }

    private void runWave(List<Run> wave) throws InterruptedException {
        Phaser started = new Phaser(wave.size() + 1);
        List<Thread> threads = new ArrayList<>();
        for (Run run : wave) {
            Duration delay = plan.stagger().multipliedBy(threads.size());
            Thread thread =
                    new Thread(() -> measure(run, started, delay), run.id().row());
            threads.add(thread);
            thread.start();
        }
        started.arriveAndAwaitAdvance();
        print("The servers have started");
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void measure(Run run, Phaser started, Duration delay) {
        // Each attempt has another stagger, so a repeat keeps the earlier logs.
        Path ownLogs = logs.resolve("stagger-" + plan.stagger().toMillis())
                .resolve(run.id().row() + "-" + run.product() + "-" + run.id().number());
        CpuTime phaseStart = CpuTime.now();
        Options options = FaultJvms.options(run.product(), data);
        try (FaultedEnsemble ensemble = new FaultedEnsemble(run.row(), run.product(), options, ownLogs)) {
            starts.acquire();
            try {
                ensemble.start();
            } finally {
                starts.release();
            }
            started.arriveAndAwaitAdvance();
            Waiting.sleep(delay);
            phaseStart = CpuTime.now();
            ensemble.prepare();
            awaitQuietMoment();
            RunResult result = new RunResult(run.id(), ensemble.measure());
            results.append(result);
            print(result.toString());
        } catch (IOException | InterruptedException | KeeperException e) {
            onFailure(run, phaseStart.busyPercentSince(), e, ownLogs);
        } finally {
            started.arriveAndDeregister();
        }
    }

    private void onFailure(Run run, double cpuPercent, Exception failure, Path ownLogs) {
        String cause = failure + "; logs in " + ownLogs;
        print("FAILED " + run.id() + " at a load of " + Math.round(cpuPercent) + " %: " + cause);
        try {
            Failures failures = Failures.beside(plan.results());
            if (failure instanceof FaultedEnsemble.ServerExit) {
                failures.addAtAnyLoad(run.id(), cause);
            } else {
                failures.add(run.id(), cpuPercent, cause);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** On a machine that stays busy the run starts anyway, and its result shows the load. */
    private synchronized void awaitQuietMoment() {
        Waiting.sleep(FAULT_DISTANCE.minusNanos(System.nanoTime() - lastFaultNanos));
        Waiting.until(QUIET_LIMIT, () -> {
            CpuTime before = CpuTime.now();
            Waiting.sleep(QUIET_SAMPLE);
            return before.busyPercentSince() < QUIET_PERCENT;
        });
        lastFaultNanos = System.nanoTime();
    }

    private static void print(String message) {
        System.out.println(String.format("%tT %s", LocalTime.now(ZoneId.systemDefault()), message));
    }
}
