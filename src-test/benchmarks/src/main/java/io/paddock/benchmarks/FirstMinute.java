package io.paddock.benchmarks;

import io.paddock.benchmarks.load.LoadResult;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

/** Measures new servers while their JIT compilers are at work. A round has six periods of {@code --seconds}, each with new sessions. */
record FirstMinute(String name, boolean ofEnsemble, Traffic.Load load) implements Workload {
    private static final int PERIODS = 6;

    @Override
    public List<Figure> measure(Options options) throws IOException {
        for (Contender contender : options.servers()) {
            // This warms the load generator, and reads the servers' jars into the page cache.
            try (BenchedServer server = new BenchedServer(contender, options)) {
                TrafficServers.fill(server.start(), TrafficServers.PATHS);
                load.run(List.of(Target.plain(server.port())), options.roundNanos() / 10);
            }
        }
        Readings readings = new Readings();
        Rounds.alternate(options.servers(), options.rounds(), contender -> {
            if (ofEnsemble) {
                try (BenchedEnsemble ensemble = new BenchedEnsemble(contender, options)) {
                    ensemble.start();
                    round(contender, ensemble.members(), options.roundNanos(), readings);
                }
            } else {
                try (BenchedServer server = new BenchedServer(contender, options)) {
                    round(contender, List.of(server.start()), options.roundNanos(), readings);
                }
            }
        });
        return readings.figures(name);
    }

    private void round(Contender contender, List<BenchedServer> servers, long periodNanos, Readings readings)
            throws IOException {
        TrafficServers.fill(servers.get(0), TrafficServers.PATHS);
        List<Target> targets =
                servers.stream().map(server -> Target.plain(server.port())).toList();
        OtherProcesses others = OtherProcesses.outsideBenchmark();
        double meanRate = 0;
        for (int period = 0; period < PERIODS; period++) {
            Cost before = Cost.soFar(servers);
            LoadResult result = load.run(targets, periodNanos);
            Cost cost = Cost.soFar(servers).since(before);
            String when = " in seconds " + seconds(period * periodNanos) + "-" + seconds((period + 1) * periodNanos);
            readings.add(contender, "operations/s" + when, result.perSecond());
            readings.add(contender, "compilers, % of server CPU" + when, 100 * cost.compilerShare());
            meanRate += result.perSecond() / PERIODS;
        }
        readings.add(contender, "operations/s", meanRate);
        readings.add(
                contender,
                "compilers since the start, CPU s",
                Cost.soFar(servers).compilerNanos() / 1e9);
        readings.endRound(contender, others.percentOfCore());
    }

    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString();
    }
}
