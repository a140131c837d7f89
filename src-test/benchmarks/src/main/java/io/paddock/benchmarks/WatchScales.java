package io.paddock.benchmarks;

import io.paddock.benchmarks.load.FrameCountingClients;
import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Scaling workloads for watches. {@link Scales} covers the basic case of many clients that each watch their own znodes.
 */
final class WatchScales {
    private static final int OUTSTANDING = 200;
    private static final int HERD_ROUNDS = 5;
    private static final int WRITES_BESIDE_HERD = 50_000;
    private static final int RECURSIVE_WATCHERS = 1_000;
    private static final int MISSED_CHANGES = 30_000;
    private static final int LISTED_PATHS = 10_000;
    /** About the 128 KB to which Apache's client keeps such a request. */
    private static final int PATHS_OF_A_REQUEST = 2_500;

    private static final Pattern FEW_CONNECTIONS = Pattern.compile("Connections: \\d\n");
    private static final long POLL_NANOS = 5_000_000;
    private static final byte[] NO_DATA = {};

    private WatchScales() {}

    /** @param connectionsMax how many this process may open */
    static List<Workload> all(int connectionsMax) {
        return List.of(
                new Scale("cache", 200_000, WatchScales::cache),
                new Scale("herd", connectionsMax, WatchScales::herd),
                new Scale("events", 10_000, WatchScales::events),
                new Scale("lists", 3_000_000, WatchScales::lists),
                new Scale("fleet", 20_000_000, WatchScales::fleet),
                new Scale("missed", connectionsMax, WatchScales::missed));
    }

    /** One client watches a whole tree, ends, and its successor does the same. */
    private static void cache(Trial trial) throws IOException {
        Paths paths = LargeData.paths(trial.size());
        try (BenchedServer server = trial.startServer()) {
            Scales.create(server, paths, NO_DATA);
            for (String step : List.of("set", "set again")) {
                try (Loader cache = Loader.connect(server.port(), 1)) {
                    Work watches = Work.counted(trial.size(), i -> Frames.exists(paths.leaf(i), true));
                    trial.time(step, server, () -> cache.finish(watches, OUTSTANDING));
                }
            }
        }
    }

    /** All clients watch the data of one znode. */
    private static void herd(Trial trial) throws IOException {
        byte[] watch = Frames.exists(Paths.TOP, true);
        try (BenchedServer server = trial.startServer();
                FrameCountingClients herd = FrameCountingClients.of(server.port(), trial.size());
                FrameSocket writer = FrameSocket.withSession(server.port())) {
            writer.ask(Frames.create(Paths.TOP, NO_DATA));
            herd.ask(watch);
            trial.time("fire and set again, " + HERD_ROUNDS + " times", server, () -> {
                for (int round = 0; round < HERD_ROUNDS; round++) {
                    writer.ask(Frames.setData(Paths.TOP, NO_DATA));
                    herd.awaitFrames(1);
                    herd.ask(watch);
                }
            });
            try (Loader creator = Loader.connect(server.port(), 1)) {
                Work creates = Work.counted(WRITES_BESIDE_HERD, i -> Frames.create(Paths.TOP + "/" + i, NO_DATA));
                trial.time(
                        "create " + Figure.number(WRITES_BESIDE_HERD) + " children of it",
                        () -> creator.finish(creates, OUTSTANDING));
            }
        }
    }

    /** One transaction deletes that many ephemerals, and a thousand clients are told of each. */
    private static void events(Trial trial) throws IOException {
        try (BenchedServer server = trial.startServer();
                FrameCountingClients watchers = FrameCountingClients.of(server.port(), RECURSIVE_WATCHERS)) {
            Loader owner = Loader.connect(server.port(), 1);
            owner.finish(
                    Work.counted(trial.size(), i -> Frames.createEphemeral("/instance-of-some-service-of-ours-" + i)),
                    OUTSTANDING);
            watchers.ask(Frames.watchRecursively("/"));
            trial.time("tell all", server, () -> {
                CompletableFuture<Void> ended = Trial.meanwhile(owner::close);
                watchers.awaitFrames(trial.size());
                ended.join();
            });
            trial.note("resident process, MB", server.residentBytes() / 1e6);
        }
    }

    /** Clients watch the same ten thousand znodes, and an operator wants to see all of that many watches. */
    private static void lists(Trial trial) throws IOException {
        Paths paths = LargeData.paths(LISTED_PATHS);
        int clients = trial.size() / LISTED_PATHS;
        int[] asked = new int[clients];
        try (BenchedServer server = trial.startServer()) {
            Scales.create(server, paths, NO_DATA);
            try (Loader watchers = Loader.connect(server.port(), clients)) {
                watchers.finish(
                        client ->
                                asked[client] < LISTED_PATHS ? Frames.exists(paths.leaf(asked[client]++), true) : null,
                        OUTSTANDING);
                for (String word : List.of("wchc", "wchp")) {
                    trial.time(word, server, () -> requireLines(server, word, trial.size()));
                }
                trial.note("resident process, MB", server.residentBytes() / 1e6);
            }
        }
    }

    /** Clients come back to their watches of the same ten thousand znodes, and all leave at once. Apache's server has its manager for that. */
    private static void fleet(Trial trial) throws IOException {
        Paths paths = LargeData.paths(LISTED_PATHS);
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())) {
            server.property("zookeeper.watchManagerName", "org.apache.zookeeper.server.watch.WatchManagerOptimized")
                    .start();
            Scales.create(server, paths, NO_DATA);
            try (FrameCountingClients fleet = FrameCountingClients.of(server.port(), trial.size() / LISTED_PATHS)) {
                long heapBefore = server.liveHeapBytes();
                trial.time("set", server, () -> {
                    for (int first = 0; first < LISTED_PATHS; first += PATHS_OF_A_REQUEST) {
                        fleet.ask(Frames.watchAgain(IntStream.range(first, first + PATHS_OF_A_REQUEST)
                                .mapToObj(paths::leaf)));
                    }
                });
                trial.note("live heap of the watches, MB", (server.liveHeapBytes() - heapBefore) / 1e6);
                trial.time("leave", server, () -> {
                    fleet.leave();
                    awaitFewConnections(server);
                });
            }
        }
    }

    /** All clients come back to a recursive watch. While they were away much has changed, none of it there. */
    private static void missed(Trial trial) throws IOException {
        Paths paths = LargeData.paths(MISSED_CHANGES);
        try (BenchedServer server = trial.startServer();
                FrameCountingClients fleet = FrameCountingClients.of(server.port(), trial.size())) {
            Scales.create(server, paths, NO_DATA);
            trial.time("set", server, () -> fleet.ask(Frames.watchBelowAgain(paths.folder(paths.folders()))));
        }
    }

    static void awaitFewConnections(BenchedServer server) throws IOException {
        while (!FEW_CONNECTIONS.matcher(server.word("srvr")).find()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    static void requireLines(BenchedServer server, String word, int watches) throws IOException {
        long lines = server.linesOfWord(word);
        if (lines < watches) {
            throw new IOException(word + " answers " + lines + " lines for " + watches + " watches");
        }
    }
}
