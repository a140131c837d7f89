package io.paddock.benchmarks.stacks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Linux's counters for this process and its children, running or exited.
 *
 * @param cpuTicks user and system time
 * @param bytes what the processes have read, plus the machine's loopback traffic. The first counter misses sockets that use {@code recv}.
 */
record Usage(double cpuTicks, double bytes) {

    static final Usage NONE = new Usage(0, 0);

    /** The index of utime in /proc/PID/stat, after the command's name. The next three fields are stime, cutime and cstime. */
    private static final int USER_TIME = 11;

    /** @param ignoredPid a child that does not count */
    static Usage now(long ignoredPid) throws IOException {
        Usage sum = of(ProcessHandle.current()).plus(new Usage(0, counter(Path.of("/proc/net/dev"), " lo:")));
        for (ProcessHandle child : ProcessHandle.current().children().toList()) {
            sum = child.pid() == ignoredPid ? sum : sum.plus(of(child));
        }
        return sum;
    }

    private static Usage of(ProcessHandle process) throws IOException {
        Path directory = Path.of("/proc", Long.toString(process.pid()));
        String stat = Files.readString(directory.resolve("stat"));
        String[] fields = stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1);
        long ticks = 0;
        for (int i = USER_TIME; i < USER_TIME + 4; i++) {
            ticks += Long.parseLong(fields[i]);
        }
        return new Usage((double) ticks, counter(directory.resolve("io"), "rchar:"));
    }

    private static double counter(Path file, String label) throws IOException {
        String text = Files.readString(file);
        return Double.parseDouble(
                text.substring(text.indexOf(label) + label.length()).strip().split("\\s", 2)[0]);
    }

    Usage plus(Usage other) {
        return new Usage(cpuTicks + other.cpuTicks, bytes + other.bytes);
    }

    Usage times(double factor) {
        return new Usage(cpuTicks * factor, bytes * factor);
    }
}
