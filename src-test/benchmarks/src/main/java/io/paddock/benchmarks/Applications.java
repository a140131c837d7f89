package io.paddock.benchmarks;

import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.LoadResult;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.RecipeLoad;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Application workloads on the tree of {@link TrafficServers}: recipes and multis. */
final class Applications {
    private static final Paths PATHS = TrafficServers.PATHS;
    private static final int CLIENTS = 50;

    /** So many znodes of each client stand at a time. */
    private static final int PARTS = 100;

    private static final Traffic.Aims NONE = new Traffic.Aims(null, null, null);

    private Applications() {}

    /** @param prefix of their names */
    static List<Workload> on(Servers servers, String prefix) {
        return List.of(
                new Traffic(servers, prefix + "locks-free", locks(CLIENTS), NONE),
                new Traffic(servers, prefix + "locks-contended", locks(1), NONE),
                new Traffic(servers, prefix + "counters", counters(5), NONE),
                new Traffic(servers, prefix + "multi-" + CLIENTS + "x1", multis(1), NONE),
                new Traffic(servers, prefix + "multi-" + CLIENTS + "x16", multis(16), NONE),
                new Traffic(servers, prefix + "large-multis", LargeMultis.writes(), NONE),
                new Traffic(
                        servers,
                        prefix + "beside-large-multis",
                        LargeMultis.beside(Loads.openLoop(Requests::getData, 6, 2_000)),
                        NONE));
    }

    /** The clients share so many locks, which are leaves. */
    private static Traffic.Load locks(int locks) {
        return (targets, nanos) ->
                RecipeLoad.run(targets, CLIENTS, client -> new LockRecipe(PATHS.leaf(client % locks)), nanos);
    }

    private static Traffic.Load counters(int counters) {
        return (targets, nanos) ->
                RecipeLoad.run(targets, CLIENTS, client -> new CounterRecipe(PATHS.leaf(client % counters)), nanos);
    }

    /** Each checks a folder, creates an ephemeral in it, writes a leaf, and deletes an earlier ephemeral once there are enough. */
    private static Traffic.Load multis(int outstanding) {
        return (targets, nanos) -> {
            List<List<byte[]>> frames =
                    IntStream.range(0, CLIENTS).mapToObj(Applications::multisOf).toList();
            int[] sent = new int[CLIENTS];
            Work work = client -> {
                int number = sent[client]++;
                return frames.get(client).get(number < PARTS ? number : PARTS + (number - PARTS) % (2 * PARTS));
            };
            try (Loader loader = Loader.connect(targets, CLIENTS)) {
                LoadResult result = loader.run(work, outstanding, nanos);
                requireDone(loader, sent);
                return result;
            }
        };
    }

    /** A multi that fails has no error in its header. The last part of each client is there, and the next is not. */
    private static void requireDone(Loader loader, int[] sent) throws IOException {
        int[] asked = new int[CLIENTS];
        loader.finish(
                client -> switch (asked[client]++) {
                    case 0 -> Frames.exists(part(client, sent[client] - 1), false);
                    case 1 -> Frames.createEphemeral(part(client, sent[client]));
                    default -> null;
                },
                1);
    }

    private static String part(int client, int number) {
        return PATHS.folder(client) + "/part-" + number % (2 * PARTS);
    }

    /** Those that only add, and then a circle of those that also delete. */
    private static List<byte[]> multisOf(int client) {
        String folder = PATHS.folder(client);
        byte[] data = new byte[TrafficServers.DATA_BYTES];
        List<byte[]> multis = new ArrayList<>();
        for (int number = 0; number < 3 * PARTS; number++) {
            multis.add(Frames.replacePart(
                    folder,
                    part(client, number),
                    PATHS.leaf(client * PATHS.leavesPerFolder() + number % PATHS.leavesPerFolder()),
                    number < PARTS ? List.of() : List.of(part(client, number - PARTS)),
                    data));
        }
        return multis;
    }
}
