package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;

/** Znodes of 100 KB that take more than half of a heap of 1 GB: there is no room for a second copy of them. */
final class HeapScales {
    private static final int ZNODES = 6_000;
    private static final byte[] DATA = new byte[100_000];
    private static final int WRITERS = 8;
    private static final int REWRITES = 4;

    private HeapScales() {}

    static List<Workload> all() {
        return List.of(
                new Scale("rewrite", ZNODES, HeapScales::rewrite), new Scale("return", ZNODES, HeapScales::comeBack));
    }

    /** All are written again and again, while one snapshot follows the other. */
    private static void rewrite(Trial trial) throws IOException {
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())) {
            server.config("snapCount", Integer.toString(trial.size())).start();
            write(server, trial.size(), trial.size(), Frames::create);
            trial.time("write", server, () -> write(server, trial.size(), REWRITES * trial.size(), Frames::setData));
        }
    }

    /** A follower has missed a write of each, and is sent the leader's tree. */
    private static void comeBack(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = trial.startEnsemble()) {
            BenchedServer leader = ensemble.leader();
            BenchedServer follower = ensemble.follower();
            write(leader, trial.size(), trial.size(), Frames::create);
            follower.kill();
            write(leader, trial.size(), trial.size(), Frames::setData);
            trial.time("until it serves", leader, follower::start);
        }
    }

    private static void write(BenchedServer server, int znodes, int writes, BiFunction<String, byte[], byte[]> request)
            throws IOException {
        try (Loader writers = Loader.connect(server.port(), WRITERS)) {
            writers.finish(Work.counted(writes, i -> request.apply("/" + i % znodes, DATA)), 1);
        }
    }
}
