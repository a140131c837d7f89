package io.paddock.server.runtime.monitoring;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;

/**
 * Measures how busy the client event loops are. It uses their CPU time, because a loop does not report how long it waits for its
 * sockets. Thread-safe.
 */
final class LoopShares {

    private final ServerState state;
    private List<BusyShare> shares;

    LoopShares(ServerState state) {
        this.state = state;
    }

    synchronized double busiest() {
        if (shares == null) {
            // Created lazily, because a loop's thread starts with its first task, and starting all of them early would
            // slow down the server's start.
            ThreadMXBean threads = ManagementFactory.getThreadMXBean();
            shares = state.loopThreads().stream()
                    .map(id ->
                            new BusyShare(() -> threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(id) : 0))
                    .toList();
        }
        return shares.stream().mapToDouble(BusyShare::now).max().orElse(0);
    }
}
