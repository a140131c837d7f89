package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.util.List;

/**
 * One session owns ephemeral znodes in each folder, like the agent of a service registry, and lists its ephemerals in
 * one folder. The CPU time of a round includes creating and deleting them.
 */
final class Registrations {
    private static final Paths PATHS = TrafficServers.PATHS;
    private static final int MANY = 10_000;
    private static final int FEW = 200;
    private static final int OUTSTANDING = 100;

    private Registrations() {}

    static Traffic.Load lists() {
        return owning(MANY, List.of(listOfOneFolder()), 1);
    }

    /** Threads share the handle: some of them write, as many ask. */
    static Traffic.Load betweenWrites() {
        return owning(
                FEW,
                List.of(Frames.setData(Paths.TOP, new byte[TrafficServers.DATA_BYTES]), listOfOneFolder()),
                OUTSTANDING);
    }

    private static byte[] listOfOneFolder() {
        return Frames.getEphemerals(PATHS.folder(0) + "/");
    }

    private static Traffic.Load owning(int ephemerals, List<byte[]> frames, int outstanding) {
        return (targets, nanos) -> {
            try (Loader owner = Loader.connect(targets, 1)) {
                owner.finish(
                        Work.counted(
                                ephemerals,
                                i -> Frames.createEphemeral(PATHS.folder(i % PATHS.folders()) + "/instance-" + i)),
                        OUTSTANDING);
                return owner.run(Requests.inTurn(frames), outstanding, nanos);
            }
        };
    }
}
