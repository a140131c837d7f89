package io.paddock.benchmarks.stacks;

import static io.paddock.benchmarks.Figure.number;

import io.paddock.benchmarks.ClassArchive;
import io.paddock.benchmarks.CompilerTime;
import io.paddock.benchmarks.Contender;
import io.paddock.benchmarks.Options;
import io.paddock.benchmarks.ServerBenchmark;
import io.paddock.benchmarks.Surroundings;
import io.paddock.benchmarks.stacks.Row.Job;
import io.paddock.benchmarks.stacks.Row.Load;
import io.paddock.benchmarks.stacks.Row.Step;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Measures each {@link Row} at two sizes on both stacks, and prints a Markdown table. Exits with 1 if a row fails or misses a goal. */
public final class StackBenchmark {

    private static final String USAGE = """
            Usage: src-test/benchmarks/run stacks [--seconds 0.3] [--rounds 3] [--warm 3] [--list] [ROW ...]
            Each ROW selects the rows whose names begin with it, such as recipe, call, shell-ls or paddock.
            """;

    private static final int SCALE = 10;
    private static final double GROWTH_MAX = 15;
    private static final double RATIO_MIN = 2;
    private static final double SHARE_OF_BOUND_MIN = 0.75;

    /** A warm-up ends when the JIT compilers have used less than this share of a core for one round. */
    private static final double COMPILER_SHARE_MAX = 0.05;

    /** The first row may warm up this many times longer, because all rows share most of their code. */
    private static final int FIRST_WARM_UPS = 5;

    private final Options options;
    private final Stack paddock;
    private final Stack zookeeper;

    /** One result of the {@link FsyncProbe} for each measurement so far. */
    private final List<Double> fsyncSeconds = new ArrayList<>();

    private boolean warm;

    /**
     * @param zookeeper steps per second, like {@code paddock}; NaN without a counterpart
     * @param perStep what a step costs on Paddock's stack
     */
    private record Result(double zookeeper, double paddock, Usage perStep) {}

    /** The rounds of one row at one size on one stack. */
    private final class Series {

        private final Stack stack;
        private final Load load;
        private final List<Double> rates = new ArrayList<>();
        private Usage usage = Usage.NONE;
        private long steps;

        Series(Job job, Fixture fixture) throws Exception {
            this.stack = fixture.stack;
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
            } while (compiling && System.nanoTime() - start < secondsMax * 1e9);
        }

        private long compilerNanos() throws IOException {
            return TimeUnit.MILLISECONDS.toNanos(
                            ManagementFactory.getCompilationMXBean().getTotalCompilationTime())
                    + CompilerTime.of(stack.server.pid());
        }
    }

    private StackBenchmark(Options options, Stack paddock, Stack zookeeper) {
        this.options = options;
        this.paddock = paddock;
        this.zookeeper = zookeeper;
    }

    public static void run(String[] args) throws Exception {
        List<Row> all = Stream.of(RecipeRows.all(), CallRows.all(), ShellRows.all(), ToolRows.all())
                .flatMap(List::stream)
                .toList();
        Options options;
        try {
            options = Options.parse(
                    Stream.concat(Stream.of("--seconds", "0.3", "--warm", "3"), Stream.of(args))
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
        ClassArchive.make(Contender.PADDOCK, options);
        int exitCode = 1;
        try (Stack paddock = new Stack(Contender.PADDOCK, options);
                Stack zookeeper = new Stack(Contender.APACHE, options)) {
            List<Row> chosen = all.stream()
                    .filter(row -> options.works().isEmpty()
                            || options.works().stream().anyMatch(prefix -> ServerBenchmark.selects(prefix, row.name())))
                    .toList();
            exitCode = new StackBenchmark(options, paddock, zookeeper).print(chosen) ? 0 : 1;
        } catch (Exception e) {
            System.err.println("The benchmark has failed: " + e);
        } finally {
            StoredData.removeAll();
        }
        System.exit(exitCode); // Ends the sessions and their threads.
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
        System.out.println("\nA round trip with an fsync takes " + number(median(fsyncSeconds) * 1e6) + " us.");
        return passed;
    }

    private boolean print(Row row, Result usual, Result large) {
        double usualBound = 1 / (median(fsyncSeconds) * row.fsyncs().applyAsInt(row.size()));
        double largeBound = 1 / (median(fsyncSeconds) * row.fsyncs().applyAsInt(SCALE * row.size()));
        double cpuGrowth = large.perStep().cpuTicks() / usual.perStep().cpuTicks();
        double byteGrowth = large.perStep().bytes() / usual.perStep().bytes();
        List<String> misses = new ArrayList<>();
        if (isSlow(usual, usualBound) || isSlow(large, largeBound)) {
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
                        pair(usualBound, largeBound),
                        number(cpuGrowth),
                        number(byteGrowth),
                        String.join(", ", misses))
                + " |");
        return misses.isEmpty();
    }

    /** If the fsyncs alone rule out the ratio, the goal is a share of their bound. */
    private static boolean isSlow(Result result, double bound) {
        double goal = RATIO_MIN * result.zookeeper();
        return result.paddock() < (bound < goal ? SHARE_OF_BOUND_MIN * bound : goal);
    }

    private static double median(List<Double> values) {
        return values.isEmpty() ? Double.NaN : values.stream().sorted().toList().get(values.size() / 2);
    }

    private static String pair(double usual, double large) {
        return Double.isFinite(usual) ? number(usual) + " / " + number(large) : "";
    }

    private Result measure(Row row, int size) throws Exception {
        Fixture ours = new Fixture(paddock, size);
        Fixture theirs = new Fixture(zookeeper, size);
        try {
            List<Series> stacks = new ArrayList<>(List.of(new Series(row.paddock(), ours)));
            if (row.zookeeper() != null) {
                stacks.add(new Series(row.zookeeper(), theirs));
            }
            for (Series series : stacks) {
                series.warmUp(options.warmSeconds() * (warm ? 1 : FIRST_WARM_UPS));
            }
            warm = true;
            fsyncSeconds.add(FsyncProbe.medianSeconds(options.directory()));
            for (int round = 0; round < options.rounds(); round++) {
                for (Series series : stacks) {
                    series.runRound(options.seconds(), true);
                }
            }
            Series first = stacks.get(0);
            return new Result(
                    stacks.size() > 1 ? median(stacks.get(1).rates) : Double.NaN,
                    median(first.rates),
                    first.usage.times(1.0 / first.steps));
        } finally {
            ours.close();
            theirs.close();
        }
    }
}
