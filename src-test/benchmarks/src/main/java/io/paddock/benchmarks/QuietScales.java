package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.LoadResult;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.PingingSessions;
import io.paddock.benchmarks.load.Target;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Scaling workloads with many idle sessions or containers. They measure the server's periodic work and its effect on a
 * light load.
 */
final class QuietScales {
    private static final int PING_MS = 10_000;
    private static final int PER_SECOND = 2_000;
    private static final long PACED_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int SYSTEM_ZNODES_MAX = 10;

    /** Begins the last line of {@code srvr}. */
    private static final String NODE_COUNT = "Node count: ";

    private QuietScales() {}

    static List<Workload> all(int connectionsMax) {
        return List.of(
                new Scale("idle", connectionsMax, QuietScales::idle),
                new Scale("containers", 1_000_000, QuietScales::containers),
                new Scale("sweep", 500_000, QuietScales::sweep));
    }

    /** Sessions that only ping; then an operator lists them each second. */
    private static void idle(Trial trial) throws IOException {
        try (BenchedServer server = trial.startServer();
                PingingSessions swarm =
                        new PingingSessions(List.of(Target.plain(server.port())), trial.size(), PING_MS)) {
            swarm.awaitAnswers(trial.size());
            byte[] read = Frames.exists("/", false);
            pace(trial, "reads", server, read);
            AtomicBoolean over = new AtomicBoolean();
            CompletableFuture<Void> polls = Trial.meanwhile(() -> {
                while (!over.get()) {
                    server.linesOfWord("cons");
                    LockSupport.parkNanos(POLL_NANOS);
                }
            });
            try {
                pace(trial, "reads beside cons", server, read);
            } finally {
                over.set(true);
                polls.join();
            }
            trial.time("cons", () -> server.linesOfWord("cons"));
        }
    }

    /** None of them is due. They are checked each second instead of each minute. */
    private static void containers(Trial trial) throws IOException {
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())
                .property("znode.container.checkIntervalMs", "1000")
                .start()) {
            Paths paths = new Paths(trial.size(), 1_000);
            Scales.createFolders(server, paths);
            Scales.inMultis(server, paths, Frames::createContainers);
            Scales.requireLast(server, paths);
            pace(trial, "writes", server, Frames.setData(Paths.TOP, new byte[TrafficServers.DATA_BYTES]));
        }
    }

    /** All are due after a restart, and the operator allows any pace. The time includes the second until the first check. */
    private static void sweep(Trial trial) throws IOException {
        Paths paths = new Paths(trial.size(), 1_000);
        try (BenchedServer server = trial.startServer()) {
            Scales.createFolders(server, paths);
            Scales.inMultis(server, paths, Frames::createContainers);
            Scales.requireLast(server, paths);
            server.kill();
            server.property("znode.container.checkIntervalMs", "1000")
                    .property("znode.container.maxPerMinute", "100000000")
                    .property("znode.container.maxNeverUsedIntervalMs", "1")
                    .start();
            trial.time("until all are gone", server, () -> {
                while (znodes(server) > paths.folders() + SYSTEM_ZNODES_MAX) {
                    LockSupport.parkNanos(POLL_NANOS / 20);
                }
            });
        }
    }

    private static int znodes(BenchedServer server) throws IOException {
        String status = server.word("srvr");
        return Integer.parseInt(status.substring(status.indexOf(NODE_COUNT) + NODE_COUNT.length())
                .strip());
    }

    /** The first half warms up. */
    private static void pace(Trial trial, String what, BenchedServer server, byte[] frame) throws IOException {
        try (Loader loader = Loader.connect(server.port(), 5)) {
            loader.pace(connection -> frame, PER_SECOND, PACED_NANOS, request -> 0);
            LoadResult result = loader.pace(connection -> frame, PER_SECOND, PACED_NANOS, request -> 0);
            trial.note(what + ": p99, ms", result.latencyMicros(99) / 1e3);
            trial.note(what + ": p999, ms", result.latencyMicros(99.9) / 1e3);
        }
    }
}
