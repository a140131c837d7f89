package io.paddock.benchmarks.large;

import io.paddock.benchmarks.OtherProcesses;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/** The latency of writes at a fixed rate, without a snapshot and during one. */
final class SteadyLoad {

    /** The writes of a slice count as "during a snapshot" if any server was writing one at its start or its end. */
    private static final int SLICES_PER_SECOND = 5;

    /** With a smaller share of the writes, the servers' own snapshots give too few samples. */
    private static final double SHARE_MIN = 0.1;

    private SteadyLoad() {}

    /** Adds the rows. If the servers write few snapshots by themselves, it forces one with {@code snapshotCommand}. */
    static void measure(Settings settings, Writers writers, Snapshots snapshots, URI snapshotCommand, Results results)
            throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(settings.warmSeconds());
        OtherProcesses others = OtherProcesses.outsideBenchmark();
        writers.take();
        WriteStats without = new WriteStats();
        WriteStats during = new WriteStats();
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(settings.seconds());
        while (endNanos - System.nanoTime() > 0) {
            boolean wasWriting = snapshots.isAnyWriting();
            TimeUnit.MILLISECONDS.sleep(1000 / SLICES_PER_SECOND);
            (wasWriting || snapshots.isAnyWriting() ? during : without).add(writers.take());
        }
        double share = during.succeeded() / (double) Math.max(1, during.succeeded() + without.succeeded());
        results.put("Writes that meet a scheduled snapshot, %", 100 * share);
        results.put("p99 of a write without a snapshot, ms", without.p99Millis());
        results.put("Longest gap without a snapshot, ms", without.longestGapMillis());
        double forcedSeconds = Double.NaN;
        if (share < SHARE_MIN) {
            snapshots.awaitIdle();
            writers.take();
            long startNanos = System.nanoTime();
            Snapshots.force(snapshotCommand);
            forcedSeconds = (System.nanoTime() - startNanos) / 1e9;
            during.add(writers.take());
        }
        results.put("p99 of a write during a snapshot, ms", during.p99Millis());
        results.put("Longest gap during a snapshot, ms", during.longestGapMillis());
        results.put("A forced snapshot takes, s", forcedSeconds);
        results.putCount("Failed writes in these periods", without.failed() + during.failed());
        results.put("Other processes in these periods, % of a core", others.percentOfCore());
    }
}
