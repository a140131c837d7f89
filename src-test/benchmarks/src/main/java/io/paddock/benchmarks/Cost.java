package io.paddock.benchmarks;

import java.io.IOException;
import java.util.List;

/** What the servers of a contender have used up to a moment, or between two. */
record Cost(long nanos, long cpuNanos, double pausedMillis) {
    static Cost soFar(List<BenchedServer> processes) throws IOException {
        long cpuNanos = 0;
        double pausedMillis = 0;
        for (BenchedServer process : processes) {
            cpuNanos += process.cpuNanos();
            pausedMillis += process.pausedMillis();
        }
        return new Cost(System.nanoTime(), cpuNanos, pausedMillis);
    }

    Cost since(Cost before) {
        return new Cost(nanos - before.nanos, cpuNanos - before.cpuNanos, pausedMillis - before.pausedMillis);
    }

    Cost plus(Cost other) {
        return new Cost(nanos + other.nanos, cpuNanos + other.cpuNanos, pausedMillis + other.pausedMillis);
    }

    double pausedMillisPerSecond() {
        return pausedMillis * 1e9 / nanos;
    }
}
