package io.paddock.benchmarks;

import io.paddock.benchmarks.FaultedEnsemble.Fault;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures what ZooKeeper's Java client notices when the leader pauses, is killed or is stopped, and during a rolling restart. A second
 * rolling restart uses Paddock's client. The benchmark takes the options of {@link ServerBenchmark}, such as {@code --rounds} (5 here) and {@code --servers paddock}. The table has the medians, and the
 * standard error output has each round.
 */
public final class LeaderChangeBenchmark {

    private final Map<Contender, FaultedEnsemble> ensembles = new EnumMap<>(Contender.class);
    private final Map<Fault, Map<String, Samples>> samples = new EnumMap<>(Fault.class);

    private LeaderChangeBenchmark() {}

    public static void main(String[] args) throws IOException {
        Options options;
        try {
            String[] withDefaults =
                    Stream.concat(Stream.of("--rounds", "5"), Stream.of(args)).toArray(String[]::new);
            options = Options.parse(withDefaults, ServerBenchmark.besideClasses());
            if (options == null
                    || !options.works().isEmpty()
                    || options.realServers().isEmpty()) {
                throw new IllegalArgumentException(
                        "This benchmark has no workloads to choose, and needs a real server");
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.err.println("Usage: LeaderChangeBenchmark [--rounds N] [--servers apache,paddock,other]");
            System.exit(2);
            return;
        }
        FigureTable table = new LeaderChangeBenchmark().run(options);
        System.out.println(table.markdown());
    }

    private FigureTable run(Options options) throws IOException {
        List<Contender> contenders = options.realServers();
        SlowDisk.prepare(options);
        try {
            for (Contender contender : contenders) {
                if (contender != Contender.APACHE) {
                    ClassArchive.make(contender, options);
                }
                ensembles.put(contender, new FaultedEnsemble(contender, options));
                ensembles.get(contender).start();
            }
            Rounds.alternate(contenders, options.rounds(), this::measureRound);
        } finally {
            for (FaultedEnsemble ensemble : ensembles.values()) {
                ensemble.close();
            }
        }
        FigureTable table = new FigureTable(contenders);
        samples.forEach(
                (fault, byName) -> byName.forEach((name, values) -> table.add(values.figure(fault.title, name, null))));
        return table;
    }

    private void measureRound(Contender contender) throws IOException {
        for (Fault fault : Fault.values()) {
            Map<String, Double> figures = ensembles.get(contender).measure(fault);
            System.err.println(contender + ", " + fault.title + ": " + figures);
            Map<String, Samples> byName = samples.computeIfAbsent(fault, key -> new LinkedHashMap<>());
            figures.forEach((name, value) ->
                    byName.computeIfAbsent(name, key -> new Samples()).add(contender, value));
        }
    }
}
