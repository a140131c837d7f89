package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** Writers that put hundreds of changes into each request, as brokers and databases do with their metadata. */
final class LargeMultis {
    private static final Paths PATHS = TrafficServers.PATHS;
    private static final int PARTS = 200;
    private static final int KINDS = 200;
    private static final int WRITERS = 20;
    private static final int OUTSTANDING = 16;

    private LargeMultis() {}

    /** Each sets the data of 200 leaves. */
    static Traffic.Load writes() {
        return Loads.closedLoop(LargeMultis::work, WRITERS, OUTSTANDING);
    }

    /** That load, while these are written as fast as they are taken. */
    static Traffic.Load beside(Traffic.Load load) {
        return (targets, nanos) -> {
            Work work = work();
            try (Loader writers = Loader.connect(targets, WRITERS)) {
                CompletableFuture<Void> writes = Trial.meanwhile(() -> writers.run(work, OUTSTANDING, nanos));
                try {
                    return load.run(targets, nanos);
                } finally {
                    writes.join();
                }
            }
        };
    }

    private static Work work() {
        byte[] data = new byte[TrafficServers.DATA_BYTES];
        return Requests.random(
                KINDS,
                kind -> Frames.setDataOfAll(
                        new SplittableRandom(kind)
                                .ints(PARTS, 0, PATHS.leaves())
                                .mapToObj(PATHS::leaf),
                        data));
    }
}
