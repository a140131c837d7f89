package io.paddock.benchmarks;

import io.paddock.benchmarks.ObservedClient.Load;
import io.paddock.benchmarks.ObservedClient.Observations;
import io.paddock.benchmarks.ObservedSession.Library;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures what ZooKeeper's Java client and Paddock's client notice of a rolling restart. The benchmark takes the options of {@link
 * ServerBenchmark}, such as {@code --rounds} (5 here) and {@code --servers paddock}. The table has the medians, and the standard error
 * output has each round. Owned by the main thread.
 */
public final class RollingRestartBenchmark {

    private static final int CLIENTS = 10;
    private static final Duration WARM_UP = Duration.ofSeconds(6);
    private static final Duration LOAD_BEFORE_RESTART = Duration.ofMillis(1500);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);

    private final Map<Contender, BenchedEnsemble> ensembles = new EnumMap<>(Contender.class);
    private final Map<Library, Map<String, Samples>> samples = new EnumMap<>(Library.class);

    private RollingRestartBenchmark() {}

    public static void run(String[] args) throws IOException {
        Options options;
        try {
            String[] withDefaults =
                    Stream.concat(Stream.of("--rounds", "5"), Stream.of(args)).toArray(String[]::new);
            options = Options.parse(withDefaults, ServerBenchmark.besideClasses());
            if (options == null || !options.works().isEmpty()) {
                throw new IllegalArgumentException("This benchmark has no workloads to choose");
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.println(
                    "Usage: src-test/benchmarks/run rolling-restart [--rounds N] [--servers apache,paddock,other]");
            System.exit(2);
            return;
        }
        FigureTable table = new RollingRestartBenchmark().run(options);
        System.out.println(table.markdown());
    }

    private FigureTable run(Options options) throws IOException {
        List<Contender> contenders = options.servers();
        SlowDisk.prepare(options);
        try {
            for (Contender contender : contenders) {
                if (contender != Contender.APACHE) {
                    ClassArchive.make(contender, options);
                }
                ensembles.put(contender, new BenchedEnsemble(contender, options));
                startAndWarmUp(ensembles.get(contender));
            }
            Rounds.alternate(contenders, options.rounds(), this::measureRound);
        } finally {
            for (BenchedEnsemble ensemble : ensembles.values()) {
                ensemble.close();
            }
        }
        FigureTable table = new FigureTable(contenders);
        samples.forEach(
                (library, byName) -> byName.forEach((name, values) -> table.add(values.figure(title(library), name))));
        return table;
    }

    private static String title(Library library) {
        return library == Library.PADDOCK ? "rolling restart, Paddock's client" : "rolling restart";
    }

    private static void startAndWarmUp(BenchedEnsemble ensemble) throws IOException {
        ensemble.start();
        Iterator<byte[]> create =
                List.of(Frames.create(ObservedClient.PATH, new byte[0])).iterator();
        try (Loader loader = Loader.connect(ensemble.leader().port(), 1)) {
            loader.finish(connection -> create.hasNext() ? create.next() : null, 1);
        }
        List<ObservedClient> clients = connect(ensemble, Library.ZOOKEEPER);
        Waiting.sleep(WARM_UP);
        clients.forEach(ObservedClient::close);
    }

    private void measureRound(Contender contender) throws IOException {
        for (Library library : Library.values()) {
            Map<String, Double> figures = measure(ensembles.get(contender), library);
            System.err.println(contender + ", " + title(library) + ": " + figures);
            Map<String, Samples> byName = samples.computeIfAbsent(library, key -> new LinkedHashMap<>());
            figures.forEach((name, value) ->
                    byName.computeIfAbsent(name, key -> new Samples()).add(contender, value));
        }
    }

    private static Map<String, Double> measure(BenchedEnsemble ensemble, Library library) throws IOException {
        BenchedServer leader = ensemble.leader();
        List<BenchedServer> leaderLast = new ArrayList<>(ensemble.members());
        leaderLast.remove(leader);
        leaderLast.add(leader);
        List<ObservedClient> clients = connect(ensemble, library);
        Waiting.sleep(LOAD_BEFORE_RESTART);
        awaitWrites(clients);
        clients.forEach(ObservedClient::resetObservations);
        for (BenchedServer server : leaderLast) {
            server.stop();
            server.start();
            awaitWrites(clients);
        }
        List<Observations> seen =
                clients.stream().map(ObservedClient::observations).toList();
        clients.forEach(ObservedClient::close);

        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put(
                "disconnects",
                seen.stream().mapToDouble(Observations::disconnects).sum());
        figures.put(
                "requests with unknown outcome",
                seen.stream().mapToDouble(Observations::failedRequests).sum());
        figures.put(
                "longest wait, ms",
                seen.stream().mapToLong(Observations::longestWaitNanos).max().orElseThrow() / 1e6);
        return figures;
    }

    private static List<ObservedClient> connect(BenchedEnsemble ensemble, Library library) throws IOException {
        List<BenchedServer> servers = ensemble.members();
        List<ObservedClient> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new ObservedClient(servers.get(i % servers.size()), servers, new Load(library, 10_000, 8)));
        }
        return clients;
    }

    private static void awaitWrites(List<ObservedClient> clients) throws IOException {
        long nowNanos = System.nanoTime();
        Waiting.require(
                "a write by each client",
                RECOVERY_LIMIT,
                () -> clients.stream().allMatch(client -> client.hasWrittenSince(nowNanos) || client.isExpired()));
    }
}
