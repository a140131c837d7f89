package io.paddock.benchmarks;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs workloads against Paddock and Apache ZooKeeper, and prints their figures as one table per workload, as soon as it ends:
 * see {@link Options#USAGE}. Progress goes to the standard error output.
 */
public final class ServerBenchmark {

    private ServerBenchmark() {}

    public static void run(String[] args) throws IOException {
        // Servers start only when a workload measures them, so the names need no options.
        List<String> names = Workloads.all(null, null, new TrafficEnsembles(null)).stream()
                .map(Workload::name)
                .toList();
        Options options;
        try {
            options = Options.parse(args, besideClasses());
            if (options == null) {
                names.forEach(System.out::println);
                return;
            }
            for (String prefix : options.works()) {
                if (names.stream().noneMatch(name -> selects(prefix, name))) {
                    throw new IllegalArgumentException(
                            "No workload begins with '" + prefix + "'; --list prints the workloads");
                }
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.print(Options.USAGE);
            System.exit(2);
            return;
        }
        for (Options ofJdk : options.perJdk().toList()) {
            print(ofJdk);
        }
    }

    private static void print(Options options) throws IOException {
        SlowDisk.prepare(options);
        ClassArchive.make(options);
        if (options.servers().contains(Contender.OTHER)) {
            ClassArchive.make(Contender.OTHER, options);
        }
        try (TrafficServers servers = new TrafficServers(options, false);
                TrafficServers encrypted = new TrafficServers(options, true);
                TrafficEnsembles ensembles = new TrafficEnsembles(options)) {
            System.out.println(Surroundings.of(options).sentence());
            System.out.println(
                    "Each cell has the median (lowest to highest round), and a ! for each disturbed round.\n");
            for (Workload workload : chosen(options, Workloads.all(servers, encrypted, ensembles))) {
                List<Figure> figures = measure(workload, options);
                FigureTable table = new FigureTable(measuredIn(figures));
                figures.forEach(table::add);
                System.out.println(options.markdown() ? table.markdown() : table.aligned());
            }
        }
    }

    private static List<Figure> measure(Workload workload, Options options) throws IOException {
        long start = System.nanoTime();
        System.err.print(workload.name() + " ... ");
        OtherProcesses others = OtherProcesses.outsideBenchmark();
        List<Figure> figures = new ArrayList<>(workload.measure(options));
        if (figures.stream().noneMatch(figure -> figure.quantity().equals(OtherProcesses.ROW))) {
            double percent = others.percentOfCore();
            Readings wholeWorkload = new Readings();
            measuredIn(figures).forEach(server -> wholeWorkload.endRound(server, percent));
            figures.addAll(wholeWorkload.figures(workload.name()));
        }
        System.err.printf("%.0f s%n", (System.nanoTime() - start) / 1e9);
        return figures;
    }

    private static List<Contender> measuredIn(List<Figure> figures) {
        return Stream.of(Contender.values())
                .filter(server -> figures.stream()
                        .anyMatch(figure -> !Double.isNaN(figure.samples().median(server))))
                .toList();
    }

    /** A prefix does not split a number: "setData-50x1" does not select "setData-50x16". */
    public static boolean selects(String prefix, String name) {
        return name.matches(Pattern.quote(prefix) + "(?!(?<=\\d)\\d).*");
    }

    private static List<Workload> chosen(Options options, List<Workload> all) {
        return all.stream()
                .filter(workload -> options.works().isEmpty()
                        || options.works().stream().anyMatch(prefix -> selects(prefix, workload.name())))
                .toList();
    }

    /** The build's own folder, which is on the file system of the checkout and goes with {@code clean}. */
    public static Path besideClasses() {
        try {
            Path classes = Path.of(ServerBenchmark.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return Files.createDirectories(classes.resolveSibling("servers"));
        } catch (URISyntaxException | IOException e) {
            throw new IllegalStateException("no place for the data of the servers: give --directory", e);
        }
    }
}
