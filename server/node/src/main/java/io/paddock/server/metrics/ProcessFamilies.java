package io.paddock.server.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The process metrics that the operating system reports. A Prometheus metric family is omitted if the platform does not provide its value.
 */
final class ProcessFamilies {

    private static final Path STATUS = Path.of("/proc/self/status");

    private ProcessFamilies() {}

    static void add(List<Family> families) {
        double startMs = ManagementFactory.getRuntimeMXBean().getStartTime();
        families.add(Family.gauge("process_start_time_seconds", startMs / 1e3));
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            families.add(Family.counter("process_cpu_seconds_total", unix.getProcessCpuTime() / 1e9));
            families.add(Family.gauge("process_open_fds", (double) unix.getOpenFileDescriptorCount()));
            families.add(Family.gauge("process_max_fds", (double) unix.getMaxFileDescriptorCount()));
        }
        if (Files.exists(STATUS)) {
            addMemory(families);
        }
    }

    /** Parses lines such as {@code VmRSS:     123456 kB}. */
    private static void addMemory(List<Family> families) {
        try {
            for (String line : Files.readAllLines(STATUS, StandardCharsets.ISO_8859_1)) {
                if (line.startsWith("VmSize:")) {
                    families.add(Family.gauge("process_virtual_memory_bytes", bytes(line)));
                } else if (line.startsWith("VmRSS:")) {
                    families.add(Family.gauge("process_resident_memory_bytes", bytes(line)));
                }
            }
        } catch (IOException unreadable) {
            // Omit the metrics, as on a platform without this file.
        }
    }

    private static double bytes(String line) {
        return 1024 * Double.parseDouble(line.split("\\s+", -1)[1]);
    }
}
