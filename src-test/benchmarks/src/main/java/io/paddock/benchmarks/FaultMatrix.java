package io.paddock.benchmarks;

import io.paddock.benchmarks.faultreport.Failures;
import io.paddock.benchmarks.faultreport.FaultTable;
import io.paddock.benchmarks.faultreport.Repeats;
import io.paddock.benchmarks.faultreport.ResultFile;
import io.paddock.benchmarks.faultreport.RunResult;
import io.paddock.testsupport.Installation;
import io.paddock.testsupport.network.Namespaces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the {@linkplain FaultRow faults} on Paddock and on ZooKeeper, and compares what clients notice. This class reads the command line,
 * and starts {@link FaultWaves} in network and process namespaces. The kernel removes everything in them when that process ends.
 */
public final class FaultMatrix {

    private static final String USAGE = """
            Usage: src-test/benchmarks/fault-matrix [options] [row ...]

            A row's name selects all rows that begin with it. The default is all rows.

              --products LIST  zookeeper, paddock (this build) and the directory of another Paddock distribution,
                               with commas (zookeeper,paddock)
              --runs N         runs of each row on each product (3); a row with an unexplained loss gets at least 10
              --results FILE   append each result to this file, and skip the runs that it already has (a new file)
              --report         run nothing, and print the tables for --results
              --parallel N     ensembles in a wave; each needs about 300 MB (24)
              --stagger-ms N   time between the ensembles of a wave; raise it to lower the CPU load (3000)
              --list           print the rows

            Exit code 1: Paddock has a material loss that no guarantee explains, or a run of Paddock has failed without an overload.
            Exit code 2: a run is missing.""";

    /** The command with which the entry point runs {@link FaultWaves}. */
    public static final String WAVES_COMMAND = "fault-waves";

    private static final Duration LIMIT = Duration.ofDays(1);

    /** What the command line asks for. The products have their names, and that of {@link Contender#OTHER} is its directory. */
    record Plan(
            List<FaultRow> rows,
            Map<Contender, String> products,
            int runs,
            Path results,
            boolean reportOnly,
            int parallel,
            Duration stagger) {

        static Plan parse(List<String> arguments, Path logs) {
            List<FaultRow> named = new ArrayList<>();
            String products = "zookeeper,paddock";
            int runs = 3;
            Path results = logs.resolve("results.tsv");
            boolean reportOnly = false;
            int parallel = 24;
            int staggerMs = 3000;
            for (int i = 0; i < arguments.size(); i++) {
                switch (arguments.get(i)) {
                    case "--products" -> products = value(arguments, ++i);
                    case "--runs" -> runs = Integer.parseInt(value(arguments, ++i));
                    case "--parallel" -> parallel = Integer.parseInt(value(arguments, ++i));
                    case "--stagger-ms" -> staggerMs = Integer.parseInt(value(arguments, ++i));
                    case "--results" -> results = Path.of(value(arguments, ++i)).toAbsolutePath();
                    case "--report" -> reportOnly = true;
                    default -> named.addAll(rowsBeginningWith(arguments.get(i)));
                }
            }
            if (runs < 1 || parallel < 1 || staggerMs < 1) {
                throw new IllegalArgumentException("--runs, --parallel and --stagger-ms must be positive");
            }
            if (reportOnly && !Files.exists(results)) {
                throw new IllegalArgumentException("--report needs --results with an existing file");
            }
            List<FaultRow> rows = FaultRow.ALL.stream()
                    .filter(row -> named.isEmpty() || named.contains(row))
                    .toList();
            return new Plan(
                    rows, parseProducts(products), runs, results, reportOnly, parallel, Duration.ofMillis(staggerMs));
        }

        /** Reads the results that exist so far. */
        FaultTable table() throws IOException {
            return new FaultTable(
                    rows.stream().map(FaultRow::scenario).toList(),
                    List.copyOf(products.values()),
                    runs,
                    FaultTable.RUNS_OF_FAILING_ROWS,
                    new ResultFile(results).read());
        }

        void selectOtherDistribution() {
            if (products.containsKey(Contender.OTHER)) {
                System.setProperty(PaddockScript.OTHER, products.get(Contender.OTHER));
            }
        }

        private static String value(List<String> arguments, int i) {
            if (i == arguments.size()) {
                throw new IllegalArgumentException(arguments.get(i - 1) + " needs a value");
            }
            return arguments.get(i);
        }

        private static List<FaultRow> rowsBeginningWith(String prefix) {
            List<FaultRow> rows = FaultRow.ALL.stream()
                    .filter(row -> row.scenario().name().startsWith(prefix))
                    .toList();
            if (rows.isEmpty()) {
                throw new IllegalArgumentException(prefix + " is neither an option nor a row; --list prints the rows");
            }
            return rows;
        }

        private static Map<Contender, String> parseProducts(String list) {
            Map<Contender, String> products = new EnumMap<>(Contender.class);
            for (String name : list.split(",", -1)) {
                if (name.equals("zookeeper")) {
                    products.put(Contender.APACHE, FaultTable.ZOOKEEPER);
                } else if (name.equals("paddock")) {
                    products.put(Contender.PADDOCK, "Paddock");
                } else if (!Files.isExecutable(Path.of(name, "bin", "zkServer.sh"))) {
                    throw new IllegalArgumentException(
                            "--products: '" + name + "' is not zookeeper, paddock or a directory with bin/zkServer.sh");
                } else if (products.put(
                                Contender.OTHER, Path.of(name).toAbsolutePath().toString())
                        != null) {
                    throw new IllegalArgumentException("--products takes only one directory");
                }
            }
            return products;
        }
    }

    private FaultMatrix() {}

    /** Starts the child process through the {@code main} method of {@code entryPoint}. */
    public static void run(String[] args, Class<?> entryPoint) throws InterruptedException {
        try {
            System.exit(measureAndReport(List.of(args), entryPoint));
        } catch (IOException e) {
            System.err.println("The fault matrix cannot run: " + e);
            System.exit(2);
        }
    }

    private static int measureAndReport(List<String> arguments, Class<?> entryPoint)
            throws IOException, InterruptedException {
        if (arguments.contains("--help")) {
            System.out.println(USAGE);
            return 0;
        }
        if (arguments.contains("--list")) {
            FaultRow.ALL.forEach(row -> System.out.printf(
                    "%-28s %s%n", row.scenario().name(), row.scenario().title()));
            return 0;
        }
        Path logs = Installation.repository()
                .resolve("src-test/benchmarks/target/fault-matrix/run-" + System.currentTimeMillis());
        Plan plan;
        try {
            plan = Plan.parse(arguments, logs);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n\n" + USAGE);
            return 2;
        }
        if (!plan.reportOnly() && !plan.table().missingRuns().isEmpty()) {
            measure(plan, logs, arguments, entryPoint);
        }
        FaultTable table = plan.table();
        System.out.print(table.markdown());
        if (!table.missingRuns().isEmpty()) {
            System.out.println(
                    "To add the missing runs, run the matrix on an idle machine with --results " + plan.results());
        }
        List<String> failures = Failures.beside(plan.results()).read();
        failures.forEach(System.out::println);
        return failures.isEmpty() ? table.exitCode() : 1;
    }

    /** A run that fails at every attempt leaves no result, and the table reports it as missing. */
    private static void measure(Plan plan, Path logs, List<String> arguments, Class<?> entryPoint)
            throws IOException, InterruptedException {
        Namespaces namespaces = Namespaces.tried();
        if (!namespaces.areAllowed()) {
            throw new IOException(namespaces.obstacle() + "\nRun as root, or allow user namespaces.");
        }
        Path data = Files.createDirectories(logs.resolve("data"));
        Files.createDirectories(plan.results().getParent());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(data)));
        System.out.println("The servers' logs go to " + logs + ", and the results to " + plan.results());
        plan.selectOtherDistribution();
        for (Contender product : plan.products().keySet()) {
            FaultJvms.createArchive(product, data);
        }
        List<RunResult.Id> repeated = Repeats.complete(new Repeats.Matrix() {
            @Override
            public List<RunResult.Id> missingRuns() throws IOException {
                return plan.table().missingRuns();
            }

            // A wider stagger lowers the CPU load, which is the usual reason that a run did not count.
            @Override
            public void measureMissingRuns(int attempt) throws IOException, InterruptedException {
                long staggerMs = attempt * plan.stagger().toMillis();
                System.out.println(
                        "Attempt " + attempt + ": " + missingRuns().size() + " runs, " + staggerMs + " ms apart");
                List<String> command = new ArrayList<>(List.of(WAVES_COMMAND, logs.toString(), data.toString()));
                command.addAll(arguments);
                command.addAll(List.of("--stagger-ms", Long.toString(staggerMs)));
                namespaces.run(entryPoint, LIMIT.toSeconds(), command.toArray(String[]::new));
            }
        });
        repeated.forEach(run -> System.out.println("Repeated after a failure or an overload: " + run));
    }

    /** Also runs after Ctrl-C and SIGTERM. */
    private static void cleanUp(Path data) {
        List<ProcessHandle> started = ProcessHandle.current().descendants().toList();
        started.forEach(ProcessHandle::destroyForcibly);
        Waiting.until(Duration.ofSeconds(10), () -> started.stream().noneMatch(ProcessHandle::isAlive));
        try {
            Directories.remove(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
