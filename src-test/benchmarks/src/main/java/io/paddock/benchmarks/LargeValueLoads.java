package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Target;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Workloads of a few clients on znodes of 100 KB, such as configurations and schemas. The data is stored in the folder
 * znodes, which no other workload reads.
 */
final class LargeValueLoads {
    static final int CONNECTIONS = 8;

    private static final Paths PATHS = TrafficServers.PATHS;
    private static final int BYTES = 100_000;

    private LargeValueLoads() {}

    static Work setData() {
        return Requests.random(PATHS.folders(), LargeValueLoads::setData);
    }

    private static byte[] setData(int folder) {
        return Frames.setData(PATHS.folder(folder), new byte[BYTES]);
    }

    /** A server gets the data in its first round, which is not counted. */
    static Traffic.Load reads() {
        Set<List<Target>> filled = new HashSet<>();
        Traffic.Load reads = Loads.closedLoop(
                () -> Requests.random(PATHS.folders(), i -> Frames.getData(PATHS.folder(i))), CONNECTIONS, 1);
        return (targets, nanos) -> {
            if (filled.add(targets)) {
                fill(targets);
            }
            return reads.run(targets, nanos);
        };
    }

    private static void fill(List<Target> targets) throws IOException {
        Iterator<byte[]> writes = IntStream.range(0, PATHS.folders())
                .mapToObj(LargeValueLoads::setData)
                .iterator();
        try (Loader loader = Loader.connect(targets, 1)) {
            loader.finish(connection -> writes.hasNext() ? writes.next() : null, 1);
        }
    }
}
