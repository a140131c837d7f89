package io.paddock.benchmarks;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The CPU time of the JIT compiler threads of another process, as Linux reports it. Threads that have exited do not
 * count.
 */
public final class CompilerTime {

    private CompilerTime() {}

    /** In nanoseconds; 0 where the system does not tell. */
    public static long of(long pid) throws IOException {
        Path tasks = Path.of("/proc", Long.toString(pid), "task");
        long nanos = 0;
        if (Files.isDirectory(tasks)) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
                for (Path thread : threads) {
                    nanos += ofThread(thread);
                }
            }
        }
        return nanos;
    }

    private static long ofThread(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).contains("CompilerThre")
                    ? Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ", -1)[0])
                    : 0;
        } catch (IOException ended) {
            return 0;
        }
    }
}
