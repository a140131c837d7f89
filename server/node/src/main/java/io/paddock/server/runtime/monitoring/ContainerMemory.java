package io.paddock.server.runtime.monitoring;

import com.sun.management.OperatingSystemMXBean;
import io.paddock.server.space.SizeText;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns if the heap does not fit into the memory that the process may use. The kernel would then kill the server before any limit of its own applies. */
public final class ContainerMemory {

    private static final Logger LOG = LoggerFactory.getLogger(ContainerMemory.class);

    private static final long MB = 1 << 20;

    /** Classes, compiled code and thread stacks. The collector's tables and direct buffers add an eighth of the heap. */
    private static final long JVM_BYTES = 128 * MB;

    /** The check loads the JDK's management classes. By this time a small server has started, and a large one has not yet filled its heap. */
    private static final long DELAY_MS = 1_000;

    private ContainerMemory() {}

    public static void checkInBackground(long heapBytes) {
        Thread thread = new Thread(() -> checkAfterDelay(heapBytes), "paddock-memory-check");
        thread.setDaemon(true);
        thread.start();
    }

    private static void checkAfterDelay(long heapBytes) {
        try {
            Thread.sleep(DELAY_MS);
        } catch (InterruptedException stopped) {
            return;
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            check(heapBytes, system.getTotalMemorySize()); // The cgroup's limit if there is one, in version 1 or 2.
        }
    }

    static void check(long heapBytes, long memoryBytes) {
        long neededBytes = heapBytes + heapBytes / 8 + JVM_BYTES;
        if (memoryBytes <= 0 || neededBytes <= memoryBytes) {
            return;
        }
        long fittingMb = Math.min(memoryBytes / 3 * 2, (memoryBytes - JVM_BYTES) / 9 * 8) / MB;
        LOG.warn(
                "The heap does not fit into memory: a heap of {} needs about {} with the JVM's other memory, but this"
                        + " container or machine has {}. The kernel can kill the server before the space limits protect"
                        + " it. Raise the memory limit{}.",
                SizeText.of(heapBytes),
                SizeText.of(neededBytes),
                SizeText.of(memoryBytes),
                fittingMb >= 32 ? ", or set ZK_SERVER_HEAP=" + fittingMb : "");
    }
}
