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

    public static void main(String[] args) throws IOException {
        Options options;
        try {
            options = Options.parse(args, besideClasses());
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.print(Options.USAGE);
            System.exit(2);
            return;
        }
        if (options == null) {
            TrafficEnsembles unstarted = new TrafficEnsembles(null, false);
            Workloads.all(new TrafficServers(null, false), null, null, unstarted, unstarted)
                    .forEach(workload -> System.out.println(workload.name()));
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
                TrafficServers audited = TrafficServers.audited(options);
                TrafficEnsembles ensembles = new TrafficEnsembles(options, false);
                TrafficEnsembles encryptedEnsembles = new TrafficEnsembles(options, true)) {
            System.out.println(Surroundings.of(options).sentence());
            System.out.println(
                    "Each cell has the median (lowest to highest round), and a ! for each disturbed round.\n");
            for (Workload workload :
                    chosen(options, Workloads.all(servers, encrypted, audited, ensembles, encryptedEnsembles))) {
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
    private static boolean selects(String prefix, Workload workload) {
        return workload.name().matches(Pattern.quote(prefix) + "(?!(?<=\\d)\\d).*");
    }

    private static List<Workload> chosen(Options options, List<Workload> all) {
        List<Workload> chosen = new ArrayList<>(all);
        if (options.works().isEmpty()) {
            chosen.removeIf(Scale.class::isInstance); // They want a larger heap.
        } else {
            chosen.removeIf(workload -> options.works().stream().noneMatch(prefix -> selects(prefix, workload)));
        }
        return chosen;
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
