package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the time from the start of a follower's process to its first read response, after the follower has missed
 * writes and after it has lost its disk.
 */
final class FollowerRejoin implements Workload {
    private static final int MISSED = 50_000;
    private static final int ZNODES = 100_000;
    private static final int OUTSTANDING = 500;
    private static final Aim AIM = Aim.ratioAtMost(0.5);

    @Override
    public String name() {
        return "follower-returns";
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Path data = LargeData.asSnapshot(options, ZNODES);
        Readings readings = new Readings();
        Map<Contender, BenchedEnsemble> ensembles = new EnumMap<>(Contender.class);
        try {
            for (Contender contender : options.realServers()) {
                BenchedEnsemble ensemble = new BenchedEnsemble(contender, options);
                ensembles.put(contender, ensemble);
                for (BenchedServer member : ensemble.members()) {
                    Directories.copy(data, member.dataDirectory());
                }
                ensemble.start();
            }
            Rounds.alternate(
                    options.realServers(),
                    options.rounds(),
                    contender -> round(contender, ensembles.get(contender), readings));
        } finally {
            for (BenchedEnsemble ensemble : ensembles.values()) {
                ensemble.close();
            }
        }
        return readings.figures(name());
    }

    private static void round(Contender contender, BenchedEnsemble ensemble, Readings readings) throws IOException {
        BenchedServer leader = ensemble.leader();
        BenchedServer follower = ensemble.follower();
        follower.kill();
        write(leader);
        follower.launch();
        readings.add(contender, "50,000 missed writes, ms", follower.awaitServed() / 1e6, AIM);
        follower.kill();
        Directories.remove(follower.dataDirectory());
        follower.launch();
        readings.add(contender, "disk wiped, ms", follower.awaitServed() / 1e6, AIM);
    }

    private static void write(BenchedServer leader) throws IOException {
        Paths paths = LargeData.paths(ZNODES);
        byte[] value = new byte[LargeData.DATA_BYTES];
        try (Loader loader = Loader.connect(leader.port(), 1)) {
            loader.finish(Work.counted(MISSED, i -> Frames.setData(paths.leaf(i), value)), OUTSTANDING);
        }
    }
}
