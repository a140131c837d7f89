package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameCountingClients;
import io.paddock.benchmarks.load.Frames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * Scaling workloads of clients that waste server resources by accident: abandoned sessions, and many credentials on one
 * connection.
 */
final class WastefulClientScales {

    /** Clients that are connected at a time. */
    private static final int GROUP = 500;

    private static final int RECONNECTS = 5;

    private WastefulClientScales() {}

    static List<Workload> all() {
        return List.of(
                new Scale("abandoned", 20_000, WastefulClientScales::abandoned),
                new Scale("logins", 15_000, WastefulClientScales::logins));
    }

    /** Scripts connect, read, and end without closing their sessions. */
    private static void abandoned(Trial trial) throws IOException {
        try (BenchedServer server = trial.startServer()) {
            readAndLeave(server);
            long heapBefore = server.liveHeapBytes();
            for (int left = trial.size(); left > 0; left -= GROUP) {
                readAndLeave(server);
            }
            WatchScales.awaitFewConnections(server);
            trial.note("live heap of the sessions, MB", (server.liveHeapBytes() - heapBefore) / 1e6);
        }
    }

    private static void readAndLeave(BenchedServer server) throws IOException {
        try (FrameCountingClients scripts = FrameCountingClients.of(server.port(), GROUP)) {
            scripts.ask(Frames.getData("/"));
        }
    }

    /** A gateway has a login for each of its tenants on one handle, and sends them all whenever it connects. */
    private static void logins(Trial trial) throws IOException {
        ByteArrayOutputStream burst = new ByteArrayOutputStream();
        for (int tenant = 0; tenant < trial.size(); tenant++) {
            burst.writeBytes(Frames.withLoginBehind(new byte[0], "tenant-" + tenant + ":secret"));
        }
        try (BenchedServer server = trial.startServer()) {
            trial.time("connect " + RECONNECTS + " times", server, () -> {
                for (int i = 0; i < RECONNECTS; i++) {
                    try (FrameCountingClients gateway = FrameCountingClients.of(server.port(), 1)) {
                        gateway.send(burst.toByteArray());
                        gateway.awaitFrames(trial.size());
                    }
                }
            });
        }
    }
}
