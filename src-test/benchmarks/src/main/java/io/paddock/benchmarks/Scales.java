package io.paddock.benchmarks;

import com.sun.management.UnixOperatingSystemMXBean;
import io.paddock.benchmarks.load.FrameSocket;
import io.paddock.benchmarks.load.Frames;
import io.paddock.benchmarks.load.Loader;
import io.paddock.benchmarks.load.PingingSessions;
import io.paddock.benchmarks.load.Target;
import io.paddock.benchmarks.load.Work;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists all {@link Scale} workloads, and implements the basic ones. */
final class Scales {
    private static final int PER_MULTI = 100;
    private static final int MULTIS_OUTSTANDING = 16;
    private static final int OUTSTANDING = 200;
    private static final int WATCHERS = 100;
    private static final int PING_MS = 10_000;
    private static final int WARMING_READS = 500_000;
    private static final int BUSY_READS_MAX = 50_000_000;
    private static final int READS_EACH = 16;
    private static final int OTHER_FILES = 200;

    /** So many creations of this kind fill {@code jute.maxbuffer}. */
    private static final int MULTI_PARTS = 12_600;

    private static final String QUOTAS = "/zookeeper/quota";
    private static final byte[] NO_DATA = {};

    private Scales() {}

    /** Returns 20,000, or fewer if the limit on open files requires it. */
    static int connectionsMax() {
        return (int) Math.min(20_000, openFilesMax() - OTHER_FILES);
    }

    static List<Workload> all() {
        int connectionsMax = connectionsMax();
        List<Workload> all = new ArrayList<>(List.of(
                new Scale("children", 1_000_000, Scales::children),
                new Scale("watches", 1_000_000, Scales::watches),
                new Scale("sessions", connectionsMax, Scales::sessions),
                new Scale("arrivals", 4_000, Scales::arrivals),
                new Scale("overload", 4_000, Scales::overload),
                new Scale("ephemerals", 50_000, Scales::ephemerals),
                new Scale("multi", MULTI_PARTS, Scales::multi),
                new Scale("quotas", 10_000, Scales::quotas)));
        all.addAll(WatchScales.all(connectionsMax));
        all.addAll(QuietScales.all(connectionsMax));
        all.addAll(EnsembleScales.all());
        all.addAll(HeapScales.all());
        all.addAll(FailingDisk.scales());
        all.addAll(RestartScales.all());
        all.addAll(Acls.scales());
        all.addAll(HugeData.scales());
        all.addAll(WastefulClientScales.all());
        return all;
    }

    private static long openFilesMax() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    private static void children(Trial trial) throws IOException {
        Paths paths = new Paths(trial.size(), trial.size());
        try (BenchedServer server = trial.startServer()) {
            trial.time("create", server, () -> create(server, paths, NO_DATA));
            trial.noteHeap(server);
            trial.time("list", server, () -> ask(server, Frames.getChildren(paths.folder(0))));
            trial.time("delete", server, () -> inMultis(server, paths, Frames::deleteAll));
            trial.note("live heap without them, MB", server.liveHeapBytes() / 1e6);
        }
    }

    private static void watches(Trial trial) throws IOException {
        Paths paths = LargeData.paths(trial.size());
        try (BenchedServer server = trial.startServer()) {
            create(server, paths, NO_DATA);
            try (Loader watchers = Loader.connect(server.port(), WATCHERS)) {
                trial.time(
                        "set",
                        server,
                        () -> watchers.finish(
                                Work.counted(trial.size(), i -> Frames.exists(paths.leaf(i), true)),
                                MULTIS_OUTSTANDING));
                trial.noteHeap(server);
                trial.time("wchs", server, () -> requireSummary(server, trial.size()));
                trial.time("wchc", server, () -> WatchScales.requireLines(server, "wchc", trial.size()));
                trial.time("fire", server, () -> {
                    inMultis(server, paths, Frames::deleteAll);
                    // An answer comes behind all events of its connection.
                    watchers.finish(Work.counted(WATCHERS, i -> Frames.exists("/", false)), 1);
                });
                trial.note("live heap without them, MB", server.liveHeapBytes() / 1e6);
            }
        }
    }

    private static void requireSummary(BenchedServer server, int watches) throws IOException {
        String summary = server.word("wchs");
        if (!summary.contains("Total watches:" + watches)) {
            throw new IOException("wchs answers " + summary);
        }
    }

    private static void sessions(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = trial.startEnsemble()) {
            BenchedServer leader = ensemble.leader();
            try (PingingSessions swarm = new PingingSessions(ensemble.targets(), trial.size(), PING_MS)) {
                trial.time("open", () -> swarm.awaitAnswers(trial.size()));
                trial.noteHeap(leader);
                trial.time("all back after the leader is killed", () -> {
                    leader.kill();
                    swarm.awaitAnswers(2 * trial.size());
                });
                trial.note("sessions expired", swarm.expired());
            }
        }
    }

    /** Clients of a server that was lost come all at once to one that as many others keep busy. */
    private static void arrivals(Trial trial) throws IOException {
        byte[] read = Frames.getData("/");
        try (BenchedServer server = new BenchedServer(trial.contender(), trial.options())) {
            server.config("clientPortListenBacklog", Integer.toString(trial.size()))
                    .start();
            try (Loader busy = Loader.connect(server.port(), trial.size())) {
                busy.finish(Work.counted(WARMING_READS, i -> read), READS_EACH);
                try (PingingSessions swarm = new PingingSessions(
                        List.of(Target.plain(server.port())), trial.size(), PING_MS, trial.size())) {
                    Work reads = Work.counted(BUSY_READS_MAX, i -> swarm.answers() < trial.size() ? read : null);
                    trial.time("all have a session", () -> {
                        busy.finish(reads, READS_EACH);
                        swarm.awaitAnswers(trial.size());
                    });
                }
            }
        }
    }

    /** Each of many clients of a leader sends all of its writes at once. */
    private static void overload(Trial trial) throws IOException {
        try (BenchedEnsemble ensemble = trial.startEnsemble()) {
            BenchedServer leader = ensemble.leader();
            byte[] write = Frames.setData("/", new byte[LargeData.DATA_BYTES]);
            Work writes = Work.counted(trial.size() * OUTSTANDING, i -> write);
            try (Loader writers = Loader.connect(leader.port(), trial.size())) {
                trial.time("write", leader, () -> writers.finish(writes, OUTSTANDING));
                trial.note("resident leader, MB", leader.residentBytes() / 1e6);
            }
        }
    }

    private static void ephemerals(Trial trial) throws IOException {
        try (BenchedServer server = trial.startServer()) {
            Loader owner = Loader.connect(server.port(), 1);
            trial.time(
                    "create",
                    server,
                    () -> owner.finish(
                            Work.counted(trial.size(), i -> Frames.createEphemeral("/ephemeral-" + i)), OUTSTANDING));
            trial.noteHeap(server);
            trial.time("end the session", server, owner::close);
        }
    }

    private static void multi(Trial trial) throws IOException {
        Paths paths = new Paths(trial.size(), trial.size());
        byte[] multi = Frames.createAll(IntStream.range(0, trial.size()).mapToObj(paths::leaf), NO_DATA);
        try (BenchedServer server = trial.startServer()) {
            createFolders(server, paths);
            trial.note("request, bytes", multi.length);
            trial.time("carry out", server, () -> ask(server, multi));
            requireLast(server, paths);
        }
    }

    /** Each tenant gets a znode and a quota on it, as {@code setquota} makes one. */
    private static void quotas(Trial trial) throws IOException {
        byte[] limits = "count=1000,bytes=-1".getBytes(StandardCharsets.US_ASCII);
        Iterator<byte[]> creates = IntStream.range(0, trial.size())
                .mapToObj(i -> "/tenant-" + i)
                .flatMap(tenant -> Stream.of(
                        Frames.create(tenant, NO_DATA),
                        Frames.create(QUOTAS + tenant, NO_DATA),
                        Frames.create(QUOTAS + tenant + "/zookeeper_limits", limits),
                        Frames.create(QUOTAS + tenant + "/zookeeper_stats", limits)))
                .toList()
                .iterator();
        try (BenchedServer server = trial.startServer();
                Loader operator = Loader.connect(server.port(), 1)) {
            trial.time(
                    "create",
                    server,
                    () -> operator.finish(connection -> creates.hasNext() ? creates.next() : null, OUTSTANDING));
        }
    }

    static void create(BenchedServer server, Paths paths, byte[] data) throws IOException {
        createFolders(server, paths);
        inMultis(server, paths, some -> Frames.createAll(some, data));
        requireLast(server, paths);
    }

    /** A multi that fails has no error in the header of its reply. */
    static void requireLast(BenchedServer server, Paths paths) throws IOException {
        ask(server, Frames.exists(paths.leaf(paths.leaves() - 1), false));
    }

    static void createFolders(BenchedServer server, Paths paths) throws IOException {
        try (Loader loader = Loader.connect(server.port(), 1)) {
            loader.finish(
                    Work.counted(
                            1 + paths.folders(), i -> Frames.create(i == 0 ? Paths.TOP : paths.folder(i - 1), NO_DATA)),
                    OUTSTANDING);
        }
    }

    static void inMultis(BenchedServer server, Paths paths, Function<Stream<String>, byte[]> multi) throws IOException {
        Work work = Work.counted(
                paths.leaves() / PER_MULTI,
                i -> multi.apply(
                        IntStream.range(i * PER_MULTI, (i + 1) * PER_MULTI).mapToObj(paths::leaf)));
        try (Loader loader = Loader.connect(server.port(), 1)) {
            loader.finish(work, MULTIS_OUTSTANDING);
        }
    }

    private static void ask(BenchedServer server, byte[] frame) throws IOException {
        try (FrameSocket client = FrameSocket.withSession(server.port())) {
            client.ask(frame);
        }
    }
}
