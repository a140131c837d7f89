package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** From the start of a follower's process to its first answered read: after it has missed writes, and after it has lost its disk. */
final class FollowerReturn implements Workload {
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
        for (Contender contender : options.realServers()) {
            try (BenchedEnsemble ensemble = new BenchedEnsemble(contender, options)) {
                for (BenchedServer member : ensemble.members()) {
                    Directories.copy(data, member.dataDirectory());
                }
                ensemble.start();
                BenchedServer leader = ensemble.leader();
                BenchedServer follower = ensemble.follower();
                for (int round = 0; round < options.rounds(); round++) {
                    follower.kill();
                    write(leader);
                    follower.launch();
                    readings.add(contender, "50,000 missed writes, ms", follower.awaitServed() / 1e6, AIM);
                    follower.kill();
                    Directories.remove(follower.dataDirectory());
                    follower.launch();
                    readings.add(contender, "disk wiped, ms", follower.awaitServed() / 1e6, AIM);
                }
            }
        }
        return readings.figures(name());
    }

    private static void write(BenchedServer leader) throws IOException {
        Paths paths = LargeData.paths(ZNODES);
        byte[] value = new byte[LargeData.DATA_BYTES];
        try (Loader loader = Loader.connect(leader.port(), 1)) {
            loader.finish(Work.counted(MISSED, i -> Frames.setData(paths.leaf(i), value)), OUTSTANDING);
        }
    }
}
