package io.paddock.benchmarks.stacks;

import static io.paddock.benchmarks.Figure.number;

import io.paddock.benchmarks.ClassArchive;
import io.paddock.benchmarks.Contender;
import io.paddock.benchmarks.Options;
import io.paddock.benchmarks.ServerBenchmark;
import io.paddock.benchmarks.Surroundings;
import io.paddock.benchmarks.ThreadTimes;
import io.paddock.benchmarks.stacks.Row.Job;
import io.paddock.benchmarks.stacks.Row.Load;
import io.paddock.benchmarks.stacks.Row.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures each {@link Row} at two sizes on both stacks, and prints a Markdown table. Exits with 1 if a row fails or misses a goal. */
public final class StackBenchmark {

    private static final String USAGE = """
            Usage: src-test/benchmarks/run stacks [--seconds 0.3] [--rounds 3] [--warm 1] [--same-server] [--list] [ROW ...]
            Each ROW selects the rows whose names begin with it, such as recipe, call, shell-ls or paddock.
            --same-server compares only the libraries: Curator also uses Paddock's server, and each row runs at its usual size.
            """;

    private static final String SAME_SERVER = "--same-server";

    private static final int SCALE = 10;
    private static final double GROWTH_MAX = 15;
    private static final double RATIO_MIN = 2;
    private static final double SHARE_OF_BOUND_MIN = 0.75;

    /** A warm-up ends when the JIT compilers have used less than this share of a core for one round. */
    private static final double COMPILER_SHARE_MAX = 0.05;

    /** Rows share most of their code. So the first pass over fewer rows than this takes as long as a pass over this many. */
    private static final double FIRST_PASS_ROWS_MIN = 15;

    private final Options options;
    private final Stack paddock;

    /** The stack of the counterparts. With {@code --same-server} it is {@link #paddock}. */
    private final Stack zookeeper;

    private final FsyncProbe probe;

    /** All rates of the {@link FsyncProbe} so far. */
    private final List<Double> probeRates = new ArrayList<>();

    /**
     * @param zookeeper steps per second, like {@code paddock}; NaN without a counterpart
     * @param bound the steps per second that the fsyncs allow; NaN if the row names no fsyncs
     * @param perStep what a step costs on Paddock's stack
     */
    private record Result(double zookeeper, double paddock, double bound, Usage perStep) {}

    private interface Work<T> {
        /** Paddock's series is the first. */
        T on(List<Series> stacks) throws Exception;
    }

    /** The rounds of one row at one size on one stack. */
    private final class Series {

        private final Load load;
        private final List<Double> rates = new ArrayList<>();
        private Usage usage = Usage.NONE;
        private long steps;

        Series(Job job, Fixture fixture) throws Exception {
            this.load = job.prepare(fixture);
        }

        /** Runs steps for this long, and at least one. Resets take part of the time, but count toward no figure. */
        void runRound(double seconds, boolean counts) throws Exception {
            long deadline = System.nanoTime() + (long) (seconds * 1e9);
            LongAdder done = new LongAdder();
            List<Step> workers = load.workers().stream()
                    .<Step>map(step -> () -> {
                        do {
                            step.run();
                            done.increment();
                        } while (load.reset() == null && System.nanoTime() - deadline < 0);
                    })
                    .toList();
            long nanos = 0;
            Usage used = Usage.NONE;
            do {
                if (load.reset() != null) {
                    load.reset().run();
                }
                Usage before = Usage.now(zookeeper.server.pid());
                long start = System.nanoTime();
                Fixture.inParallel(workers);
                nanos += System.nanoTime() - start;
                used = used.plus(Usage.now(zookeeper.server.pid())).plus(before.times(-1));
            } while (System.nanoTime() - deadline < 0);
            if (counts) {
                rates.add(done.sum() * 1e9 / nanos);
                usage = usage.plus(used);
                steps += done.sum();
            }
        }

        void warmUp(double secondsMax) throws Exception {
            long start = System.nanoTime();
            boolean compiling;
            do {
                long roundStart = System.nanoTime();
                long compiled = compilerNanos();
                runRound(options.seconds(), false);
                compiling = compilerNanos() - compiled > COMPILER_SHARE_MAX * (System.nanoTime() - roundStart);
            } while (compiling && System.nanoTime() - start < (secondsMax - options.seconds()) * 1e9);
        }
    }

    /** Counts all three JVMs, because any compiler takes a core from the measured stack. */
    private long compilerNanos() throws IOException {
        // Both stacks may use the same server. Its threads still count once.
        return ThreadTimes.of(List.of(ProcessHandle.current().pid(), paddock.server.pid(), zookeeper.server.pid()))
                .compilerNanos();
    }

    private StackBenchmark(Options options, Stack paddock, Stack zookeeper, FsyncProbe probe) {
        this.options = options;
        this.paddock = paddock;
        this.zookeeper = zookeeper;
        this.probe = probe;
    }

    public static void run(String[] args) throws Exception {
        List<Row> library = Stream.concat(RecipeRows.all().stream(), CallRows.all().stream())
                .toList();
        boolean sameServer = List.of(args).contains(SAME_SERVER);
        List<Row> all = sameServer
                ? library.stream().filter(row -> row.zookeeper() != null).toList()
                : Stream.of(library, StartRows.all(), ShellRows.all(), ToolRows.all())
                        .flatMap(List::stream)
                        .toList();
        Options options;
        try {
            options = Options.parse(
                    Stream.concat(Stream.of("--seconds", "0.3", "--warm", "1"), Stream.of(args))
                            .filter(argument -> !argument.equals(SAME_SERVER))
                            .toArray(String[]::new),
                    ServerBenchmark.besideClasses());
            if (options == null) {
                all.forEach(row -> System.out.println(row.name()));
                return;
            }
            for (String prefix : options.works()) {
                if (all.stream().noneMatch(row -> ServerBenchmark.selects(prefix, row.name()))) {
                    throw new IllegalArgumentException("No row begins with '" + prefix + "'; --list prints the rows");
                }
            }
        } catch (IllegalArgumentException e) {
            System.err.print(e.getMessage() + "\n" + USAGE);
            System.exit(2);
            return;
        }
        ClassArchive.makeAll(options);
        int exitCode = 1;
        try (Stack paddock = new Stack(Contender.PADDOCK, options);
                Stack zookeeper = sameServer ? null : new Stack(Contender.APACHE, options);
                FsyncProbe probe = new FsyncProbe(options)) {
            List<Row> chosen = all.stream()
                    .filter(row -> options.works().isEmpty()
                            || options.works().stream().anyMatch(prefix -> ServerBenchmark.selects(prefix, row.name())))
                    .toList();
            StackBenchmark benchmark = new StackBenchmark(options, paddock, sameServer ? paddock : zookeeper, probe);
            benchmark.runFirstPass(chosen.stream().filter(library::contains).toList());
            exitCode = (sameServer ? benchmark.printOnSameServer(chosen) : benchmark.print(chosen)) ? 0 : 1;
        } catch (Exception e) {
            System.err.println("The benchmark has failed: " + e);
        } finally {
            StoredData.removeAll();
        }
        System.exit(exitCode); // Ends the sessions and their threads.
    }

    /**
     * Runs the rows once without measuring them. Otherwise the early rows would be measured cold, and each later row would take new branches,
     * which makes the JVMs discard and recompile the code that all rows share.
     */
    private void runFirstPass(List<Row> rows) {
        double seconds = options.warmSeconds() * Math.max(1, FIRST_PASS_ROWS_MIN / rows.size());
        Work<Void> unmeasured = stacks -> {
            for (Series series : stacks) {
                series.runRound(seconds, false);
            }
            return null;
        };
        for (Row row : rows) {
            try {
                withSeries(row, row.size(), unmeasured);
                if (row.unit().equals(RecipeRows.CONTENDERS)) { // Conflicts and waiting have code of their own.
                    withSeries(row, SCALE * row.size(), unmeasured);
                }
            } catch (Exception e) {
                System.err.println("The warm-up of " + row.name() + " has failed: " + e);
            }
        }
    }

    private boolean print(List<Row> rows) throws Exception {
        System.out.println(Surroundings.of(options).sentence());
        System.out.println("Rates are steps per second, at the usual size and at ten times that.\n");
        System.out.println(
                "| Row | Size | ZooKeeper | Paddock | Ratio | Fsync bound | CPU growth | Byte growth | Misses |");
        System.out.println("|---|---|--:|--:|--:|--:|--:|--:|---|");
        boolean passed = true;
        for (Row row : rows) {
            try {
                passed &= print(row, measure(row, row.size()), measure(row, SCALE * row.size()));
            } catch (Exception e) {
                String reason = e.toString().replaceAll("[\\s|]+", " ");
                System.out.println("| " + row.name() + " | | | | | | | | failed: " + reason + " |");
                passed = false;
            }
        }
        if (!probeRates.isEmpty()) {
            System.out.println("\nA round trip with an fsync takes " + number(1e6 / median(probeRates)) + " us.");
        }
        return passed;
    }

    /** The goal is that no row is slower with Paddock's library. The rounds won show whether a ratio near 1 is noise. */
    private boolean printOnSameServer(List<Row> rows) throws Exception {
        System.out.println(Surroundings.of(options).sentence());
        System.out.println("Rates are steps per second. Both libraries use one Paddock server.\n");
        System.out.println("| Row | Size | Curator | Paddock | Ratio | Rounds won | Misses |");
        System.out.println("|---|---|--:|--:|--:|--:|---|");
        boolean passed = true;
        for (Row row : rows) {
            passed &= withSeries(row, row.size(), stacks -> {
                runRounds(stacks, 0);
                List<Double> ours = stacks.getFirst().rates;
                List<Double> theirs = stacks.getLast().rates;
                double ratio = median(ours) / median(theirs);
                long won = IntStream.range(0, ours.size())
                        .filter(round -> ours.get(round) > theirs.get(round))
                        .count();
                System.out.printf(
                        "| %s | %s %s | %s | %s | %s | %s | %s |%n",
                        row.name(),
                        row.size(),
                        row.unit(),
                        number(median(theirs)),
                        number(median(ours)),
                        number(ratio),
                        won,
                        ratio < 1 ? "ratio" : "");
                return ratio >= 1;
            });
        }
        return passed;
    }

    private boolean print(Row row, Result usual, Result large) {
        double cpuGrowth = large.perStep().cpuTicks() / usual.perStep().cpuTicks();
        double byteGrowth = large.perStep().bytes() / usual.perStep().bytes();
        List<String> misses = new ArrayList<>();
        if (isSlow(usual) || isSlow(large)) {
            misses.add("ratio");
        }
        if (cpuGrowth > GROWTH_MAX || byteGrowth > GROWTH_MAX) {
            misses.add("growth");
        }
        System.out.println("| "
                + String.join(
                        " | ",
                        row.name(),
                        pair(row.size(), SCALE * row.size()).replaceAll("\\.0+\\b", "") + " " + row.unit(),
                        pair(usual.zookeeper(), large.zookeeper()),
                        pair(usual.paddock(), large.paddock()),
                        pair(usual.paddock() / usual.zookeeper(), large.paddock() / large.zookeeper()),
                        pair(usual.bound(), large.bound()),
                        number(cpuGrowth),
                        number(byteGrowth),
                        String.join(", ", misses))
                + " |");
        return misses.isEmpty();
    }

    /** If the fsyncs alone rule out the ratio, the goal is a share of their bound. */
    private static boolean isSlow(Result result) {
        double goal = RATIO_MIN * result.zookeeper();
        return result.paddock() < (result.bound() < goal ? SHARE_OF_BOUND_MIN * result.bound() : goal);
    }

    private static double median(List<Double> values) {
        return values.isEmpty() ? Double.NaN : values.stream().sorted().toList().get(values.size() / 2);
    }

    private static String pair(double usual, double large) {
        return Double.isFinite(usual) ? number(usual) + " / " + number(large) : "";
    }

    /** Returns the probe's rates. The probe takes its turn in each round, because the disk's speed changes during a run. */
    private List<Double> runRounds(List<Series> stacks, int fsyncs) throws Exception {
        for (Series series : stacks) {
            series.warmUp(options.warmSeconds());
        }
        List<Double> probed = new ArrayList<>();
        for (int round = 0; round < options.rounds(); round++) {
            if (fsyncs > 0) {
                probed.add(probe.runRound());
            }
            for (Series series : stacks) {
                series.runRound(options.seconds(), true);
            }
        }
        return probed;
    }

    private Result measure(Row row, int size) throws Exception {
        return withSeries(row, size, stacks -> {
            int fsyncs = row.fsyncs().applyAsInt(size);
            List<Double> probed = runRounds(stacks, fsyncs);
            probeRates.addAll(probed);
            Series first = stacks.get(0);
            return new Result(
                    stacks.size() > 1 ? median(stacks.get(1).rates) : Double.NaN,
                    median(first.rates),
                    median(probed) / fsyncs,
                    first.usage.times(1.0 / first.steps));
        });
    }

    private <T> T withSeries(Row row, int size, Work<T> work) throws Exception {
        Fixture ours = new Fixture(paddock, size);
        Fixture theirs = new Fixture(zookeeper, size);
        try {
            List<Series> stacks = new ArrayList<>(List.of(new Series(row.paddock(), ours)));
            if (row.zookeeper() != null) {
                stacks.add(new Series(row.zookeeper(), theirs));
            }
            return work.on(stacks);
        } finally {
            ours.close();
            theirs.close();
        }
    }
}
