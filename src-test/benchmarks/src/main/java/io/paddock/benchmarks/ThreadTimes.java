package io.paddock.benchmarks;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The CPU time of each thread of some processes, as Linux reports it. Other systems report no threads. A thread that has exited is missing. */
public final class ThreadTimes {

    /** The threads that a machine with more cores has more of. Linux keeps the first 15 characters of a name. */
    private static final Pattern POOLED = Pattern.compile("C[12] CompilerThre|GC Thread.*|G1 .*|paddock-client-"
            + "|NIOWorkerThread|NIOServerCxnFac|CommitProcWorkT|epollEventLoopG|multiThreadIoEv|nioEventLoopGro");

    private record Task(Path directory, String name) {}

    private final Map<Task, Long> nanos = new HashMap<>();

    private ThreadTimes() {}

    public static ThreadTimes of(List<Long> pids) throws IOException {
        ThreadTimes times = new ThreadTimes();
        for (long pid : pids) {
            Path tasks = Path.of("/proc", Long.toString(pid), "task");
            if (Files.isDirectory(tasks)) {
                try (DirectoryStream<Path> threads = Files.newDirectoryStream(tasks)) {
                    threads.forEach(times::add);
                }
            }
        }
        return times;
    }

    private void add(Path thread) {
        try {
            String name = Files.readString(thread.resolve("comm")).strip();
            String runNanos = Files.readString(thread.resolve("schedstat")).split(" ", -1)[0];
            nanos.put(new Task(thread, name), Long.parseLong(runNanos));
        } catch (IOException exited) {
            // The thread was listed, and has exited since.
        }
    }

    /** Returns the time of the JIT compilers. */
    public long compilerNanos() {
        return nanos.entrySet().stream()
                .filter(entry -> entry.getKey().name().contains("CompilerThre"))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Returns the time of the busiest thread whose work no other core can share. */
    long serialNanosSince(ThreadTimes before) {
        return nanos.entrySet().stream()
                .filter(entry -> !POOLED.matcher(entry.getKey().name()).matches())
                .mapToLong(entry -> entry.getValue() - before.nanos.getOrDefault(entry.getKey(), 0L))
                .max()
                .orElse(0);
    }
}
