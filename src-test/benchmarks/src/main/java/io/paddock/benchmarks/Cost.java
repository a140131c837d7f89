package io.paddock.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The CPU time and pause time of a contender's servers, as a running total or for an interval. */
record Cost(long nanos, long cpuNanos, long compilerNanos, double pausedMillis, long stolenNanos) {

    private static final Path TIMES = Path.of("/proc/stat");
    private static final int STEAL_COLUMN = 8;
    static final long TICK_NANOS = 10_000_000;

    static Cost soFar(List<BenchedServer> processes) throws IOException {
        long cpuNanos = 0;
        long compilerNanos = threadTimes(processes).compilerNanos();
        double pausedMillis = 0;
        for (BenchedServer process : processes) {
            cpuNanos += process.cpuNanos();
            pausedMillis += process.pausedMillis();
        }
        return new Cost(System.nanoTime(), cpuNanos, compilerNanos, pausedMillis, stolenSoFar());
    }

    static ThreadTimes threadTimes(List<BenchedServer> processes) throws IOException {
        return ThreadTimes.of(processes.stream().map(BenchedServer::pid).toList());
    }

    /** What the host of a virtual machine has given to others; 0 where the system does not tell. */
    private static long stolenSoFar() throws IOException {
        return Files.exists(TIMES)
                ? TICK_NANOS * Long.parseLong(Files.readAllLines(TIMES).get(0).split(" +", -1)[STEAL_COLUMN])
                : 0;
    }

    Cost since(Cost before) {
        return new Cost(
                nanos - before.nanos,
                cpuNanos - before.cpuNanos,
                compilerNanos - before.compilerNanos,
                pausedMillis - before.pausedMillis,
                stolenNanos - before.stolenNanos);
    }

    Cost plus(Cost other) {
        return new Cost(
                nanos + other.nanos,
                cpuNanos + other.cpuNanos,
                compilerNanos + other.compilerNanos,
                pausedMillis + other.pausedMillis,
                stolenNanos + other.stolenNanos);
    }

    /** Of the CPU time. May be negative if a thread of theirs has ended. */
    double compilerShare() {
        return (double) compilerNanos / Math.max(1, cpuNanos);
    }

    double pausedMillisPerSecond() {
        return pausedMillis * 1e9 / nanos;
    }
}
