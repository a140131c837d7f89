package io.paddock.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Linux's CPU counters for the whole machine. Time that a hypervisor steals counts as busy. */
record CpuTime(long busyTicks, long allTicks) {

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;
    /** The later fields repeat time that these contain. */
    private static final int FIELDS = 8;

    static CpuTime now() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/stat"))) {
            long[] ticks = Stream.of(lines.findFirst().orElseThrow().split(" +", -1))
                    .skip(1)
                    .limit(FIELDS)
                    .mapToLong(Long::parseLong)
                    .toArray();
            long all = LongStream.of(ticks).sum();
            return new CpuTime(all - ticks[IDLE] - ticks[IO_WAIT], all);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The average load of all cores since this reading. */
    double busyPercentSince() {
        CpuTime now = now();
        return Math.rint(100.0 * (now.busyTicks - busyTicks) / Math.max(1, now.allTicks - allTicks));
    }
}
