package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.LatencyProbeClients;
import io.paddock.benchmarks.load.Target;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Measures write latency before and while {@code zkBackup.sh} copies a large tree. ZooKeeper has no such tool. */
final class BackupInterference implements Workload {

    private static final int CLIENTS = 20;
    private static final int WRITTEN_LEAVES = 10_000;

    @Override
    public String name() {
        return "write-during-backup";
    }

    @Override
    public List<Figure> measure(Options options) throws IOException {
        Path data = LargeData.asSnapshot(options, options.znodes());
        Samples calm = new Samples();
        Samples copying = new Samples();
        Samples ratio = new Samples();
        for (int round = 0; round < options.rounds(); round++) {
            try (BenchedServer server = new BenchedServer(Contender.PADDOCK, options)) {
                Directories.copy(data, server.dataDirectory());
                server.start();
                Work work = work(options.znodes());
                try (LatencyProbeClients writers = LatencyProbeClients.of(Target.plain(server.port()), CLIENTS)) {
                    long nanos = options.roundNanos();
                    askFor(writers, nanos, work); // Not counted: the virtual machine warms up.
                    double before = p99Millis(askFor(writers, nanos, work));
                    Process backup = PaddockScript.backup(options, server.directory())
                            .redirectErrorStream(true)
                            .redirectOutput(
                                    server.directory().resolve("backup.out").toFile())
                            .start();
                    double meanwhile = p99Millis(writers.askUntil(() -> !backup.isAlive(), work));
                    if (backup.exitValue() != 0) {
                        throw new IOException("the backup has failed: see "
                                + server.directory().resolve("backup.out"));
                    }
                    calm.add(Contender.PADDOCK, before);
                    copying.add(Contender.PADDOCK, meanwhile);
                    ratio.add(Contender.PADDOCK, meanwhile / before);
                }
            }
        }
        return List.of(
                calm.figure(name(), "p99 without, ms", null),
                copying.figure(name(), "p99 meanwhile, ms", null),
                ratio.figure(name(), "p99 meanwhile / without", Aim.atMost(1.3)));
    }

    private static Histogram askFor(LatencyProbeClients writers, long nanos, Work work) {
        long end = System.nanoTime() + nanos;
        return writers.askUntil(() -> System.nanoTime() - end > 0, work);
    }

    private static Work work(int znodes) {
        Paths paths = LargeData.paths(znodes);
        byte[] value = new byte[LargeData.DATA_BYTES];
        int leaves = Math.min(WRITTEN_LEAVES, znodes);
        int stride = znodes / leaves;
        return Requests.random(leaves, i -> Frames.setData(paths.leaf(i * stride), value));
    }

    private static double p99Millis(Histogram latencies) {
        return latencies.getValueAtPercentile(99) / 1e6;
    }
}
