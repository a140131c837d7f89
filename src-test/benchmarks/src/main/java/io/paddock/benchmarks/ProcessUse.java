package io.paddock.benchmarks;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Linux's scheduler statistics for some processes, as a running total or for an interval. Threads that have exited do
 * not count.
 *
 * @param runs how often a thread was scheduled on a core
 */
record ProcessUse(long cpuNanos, long runs) {

    static boolean isKnown() {
        return Files.isReadable(Path.of("/proc/self/schedstat"));
    }

    static ProcessUse soFar(List<BenchedServer> servers) throws IOException {
        long cpuNanos = 0;
        long runs = 0;
        for (BenchedServer server : servers) {
            Path process = Path.of("/proc", Long.toString(server.pid()));
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
                for (Path thread : threads) {
                    String[] columns = schedule(thread).strip().split(" ", -1);
                    cpuNanos += Long.parseLong(columns[0]);
                    runs += Long.parseLong(columns[2]);
                }
            }
        }
        return new ProcessUse(cpuNanos, runs);
    }

    private static String schedule(Path thread) throws IOException {
        try {
            return Files.readString(thread.resolve("schedstat"));
        } catch (NoSuchFileException ended) {
            return "0 0 0";
        }
    }

    ProcessUse since(ProcessUse before) {
        return new ProcessUse(cpuNanos - before.cpuNanos, runs - before.runs);
    }
}
