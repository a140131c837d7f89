package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

/** The rate of writes at the leader of a newly started ensemble, in each half of a round, against the rate of a warm ensemble. */
final class FirstSeconds implements Workload {
    private static final int CONNECTIONS = 50;
    private static final int OUTSTANDING = 16;
    private static final Traffic.Load WRITES = Loads.closedLoop(Requests::setData, CONNECTIONS, OUTSTANDING);

    private final Servers warmLeaders;

    FirstSeconds(Servers warmLeaders) {
        this.warmLeaders = warmLeaders;
    }

    @Override
    public String name() {
        return "three-first-seconds";
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        for (Contender contender : warmLeaders.contenders()) {
            Traffic.warm(warmLeaders, contender, WRITES, options.warmNanos()); // Also warms the load generator.
        }
        Readings readings = new Readings();
        Rounds.alternate(warmLeaders.contenders(), options.rounds(), contender -> round(contender, options, readings));
        return readings.figures(name());
    }

    private void round(Contender contender, Options options, Readings readings) throws IOException {
        long halfNanos = options.roundNanos() / 2;
        OtherProcesses others = OtherProcesses.outsideBenchmark();
        double warm = WRITES.run(warmLeaders.targets(contender), halfNanos).perSecond();
        readings.add(contender, "operations/s when warm", warm, null);
        Work writes = Requests.setData();
        try (BenchedEnsemble ensemble = new BenchedEnsemble(contender, options)) {
            ensemble.start();
            TrafficServers.fill(ensemble.leader(), TrafficServers.PATHS);
            ensemble.members().forEach(BenchedServer::kill); // Filling the tree has warmed these JVMs.
            ensemble.start();
            try (Loader loader = Loader.connect(ensemble.leader().port(), CONNECTIONS)) {
                for (int half = 0; half < 2; half++) {
                    double rate = loader.run(writes, OUTSTANDING, halfNanos).perSecond();
                    String period = "seconds " + seconds(half * halfNanos) + "-" + seconds((half + 1) * halfNanos);
                    readings.add(contender, "operations/s in " + period, rate, null);
                    readings.add(contender, "% of the warm rate in " + period, 100 * rate / warm, null);
                }
            }
        }
        readings.endRound(contender, others.percentOfCore());
    }

    private static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString();
    }
}
