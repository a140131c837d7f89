package io.paddock.benchmarks.client;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/** Measures throughput, and this process's CPU time and allocation per request. */
final class Measurement {

    private static final int WARM_UP_ROUNDS = 3;
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Measurement() {}

    interface Round {
        /** Answers how many requests have failed. */
        int run() throws InterruptedException;
    }

    /** Warms up, then prints a line for one round of so many requests. */
    static void print(String name, int requests, Round round) throws InterruptedException {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            round.run();
        }
        long cpuBefore = PROCESS.getProcessCpuTime();
        long bytesBefore = allocatedBytes();
        long startNs = System.nanoTime();
        int failed = round.run();
        double seconds = (System.nanoTime() - startNs) / 1e9;
        System.out.printf(
                Locale.ROOT,
                "%-34s  %8.0f per second  %7.2f us CPU  %7.0f bytes allocated per request%s%n",
                name,
                requests / seconds,
                (PROCESS.getProcessCpuTime() - cpuBefore) / 1e3 / requests,
                (double) (allocatedBytes() - bytesBefore) / requests,
                failed == 0 ? "" : "  " + failed + " FAILED");
    }

    /** Of the threads that live now, which are all that worked. */
    private static long allocatedBytes() {
        long sum = 0;
        for (long bytes : THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds())) {
            sum += Math.max(bytes, 0);
        }
        return sum;
    }
}
